//! Deprecated names of types, functions and constants, by the module that passes them on.

pub mod paint {
    pub use crate::paint::{HALO_WIDTH as HALO, svg_number as number};
}

pub mod scene_arena {
    pub use crate::scene::arena::{MAX_DETAILED_PROCESSES as DETAILED, arena_geometry as ground};
}

pub mod arena_details {
    pub use crate::scene::arena::details::draw_cell_frame as frame;
}

pub mod arena_layout {
    pub use crate::scene::arena::layout::{MAX_DETAILED_PROCESSES as DETAILED, MIN_RADIUS_FOR_NAME as NAMED};
}

pub mod arena_layouts {
    pub use crate::scene::arena::layouts::TIMER_RADIUS as TIMER;
}

pub mod charts_samples {
    pub use crate::scene::charts::samples::{FAMILY_FILLS as FLYING, chart_count as count};
}

pub mod diagram_abandoned {
    pub use crate::scene::diagram::abandoned::draw_abandoned as ghost;
}

pub mod diagram_arrow_states {
    pub use crate::scene::diagram::arrow_states::{original_arrival as original, target_at_seam as aimed};
}

pub mod diagram_explained {
    pub use crate::scene::diagram::explained::highlight as light;
}

pub mod diagram_lanes {
    pub use crate::scene::diagram::lanes::draw_names as names;
}

pub mod diagram_pair {
    pub use crate::scene::diagram::pair::draw_path as way;
}

pub mod diagram_signs {
    pub use crate::scene::diagram::signs::{MIN_STEP_PX_FOR_ALL as ALL, MIN_STEP_PX_FOR_NOTES as NOTES};
}

pub mod diagram_spans {
    pub use crate::scene::diagram::spans::{draw_edit_bracket as edited, link_state_changes as broken};
}

pub mod diagram_timeline {
    pub use crate::scene::diagram::timeline::{draw_playhead_line as now, mark_if_backwards as backwards};
}

pub mod diagram_turn {
    pub use crate::scene::diagram::turn::DURATION_MS as LASTS;
}

pub mod draw_display_list {
    pub use crate::scene::draw::display_list::{MIN_HIT_SIZE as TARGET, MIN_TOUCH_HIT_SIZE as TOUCH_TARGET};
}

pub mod draw_glyph {
    pub use crate::scene::draw::glyph::GLYPH_SIZE as BOX;
}

pub mod draw_hit {
    pub use crate::scene::draw::hit::{MIN_HIT_SIZE as TARGET, MIN_TOUCH_HIT_SIZE as TOUCH_TARGET};
}

pub mod draw_text {
    pub use crate::scene::draw::text::PRESENTING_SCALE as ROOM;
}

pub mod scene_drawing {
    pub use crate::scene::drawing::MAX_EVENTS as MOST;
}

pub mod overview_legend {
    pub use crate::scene::overview::legend::SAMPLE_SIZE as SAMPLE;
}

pub mod symbols_mark {
    pub use crate::scene::symbols::mark::{
        CONCURRENT_OPACITY as BESIDE, FUTURE_OPACITY as NOT_YET, UNKNOWN_OPACITY as UNKNOWN,
        draw_future_mark as promised,
    };
}

pub mod words_forged {
    pub use crate::scene::words::forged::{is_shown as is_told, original_message as given};
}

pub mod words_knowledge {
    pub use crate::scene::words::knowledge::{HEARSAY_OPACITY as HEARSAY, known_status_line as standing};
}

pub mod words_recorded {
    pub use crate::scene::words::recorded::short_label as beside;
}

pub mod words_sentence {
    pub use crate::scene::words::sentence::{
        action_in_plan as done, role_and_badge as posture, status_line as standing, with_full_stop as full,
    };
}

pub mod words_short {
    pub use crate::scene::words::short::short_duration as rough;
}
