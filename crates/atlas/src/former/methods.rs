//! Methods of the first contract on the algorithms that it once described, for programs that call them by name. Nothing
//! here needs them.

use orrery_core::internal::HasBehaviour;

use crate::algorithms::atomic_commitment::two_phase_commit::TwoPhaseCommit;
use crate::algorithms::broadcast::causal::Causal;
use crate::algorithms::broadcast::reliable::{Payload, Reliable};
use crate::algorithms::broadcast::uniform::Uniform;
use crate::algorithms::consensus::byzantine_generals::General;
use crate::algorithms::consensus::paxos::Paxos;
use crate::algorithms::consensus::raft::Raft;
use crate::algorithms::consensus::two_generals::TwoGenerals;
use crate::algorithms::dissemination::rumor_mongering::RumorMongering;
use crate::algorithms::election::chang_roberts::ChangRoberts;
use crate::algorithms::failure_detection::heartbeat::Heartbeat;
use crate::algorithms::mutual_exclusion::ricart_agrawala::RicartAgrawala;
use crate::algorithms::mutual_exclusion::suzuki_kasami::SuzukiKasami;
use crate::algorithms::registers::abd::Abd;
use crate::algorithms::snapshot::chandy_lamport::ChandyLamport;
use crate::algorithms::time::berkeley::Berkeley;
use crate::algorithms::time::cristian::Cristian;
use crate::algorithms::time::hlc::HybridClock;
use crate::algorithms::time::lamport_clock::LamportClock;
use crate::algorithms::time::ntp_offset::NtpOffset;
use crate::algorithms::time::vector_clock::VectorClocks;
use crate::sim::prelude::*;

macro_rules! first_contract {
    ($($algorithm:ty $(where $generic:ident: $bound:path)?;)*) => {$(
        #[doc(hidden)]
        impl$(<$generic: $bound>)? $algorithm {
            pub fn options(settings: &PlanSettings<'_>) -> <Self as Algorithm>::Options {
                Options::from_settings(settings)
            }

            pub fn on_start(ctx: &mut Context<'_, Self>) -> Self {
                <Self as Algorithm>::on_start(ctx)
            }

            pub fn on_recover(stable: <Self as Algorithm>::Stable, ctx: &mut Context<'_, Self>) -> Self {
                <Self as Algorithm>::on_recover(stable, ctx)
            }

            pub fn on_message(
                &mut self,
                from: ProcessId,
                message: <Self as Algorithm>::Message,
                ctx: &mut Context<'_, Self>,
            ) {
                Algorithm::on_message(self, from, message, ctx);
            }

            pub fn on_timer(&mut self, timer: <Self as Algorithm>::Timer, ctx: &mut Context<'_, Self>) {
                Algorithm::on_timer(self, timer, ctx);
            }

            pub fn on_request(&mut self, request: <Self as Algorithm>::Request, ctx: &mut Context<'_, Self>) {
                Algorithm::on_request(self, request, ctx);
            }

            pub fn refuses(&self, request: &<Self as Algorithm>::Request) -> Option<&'static str> {
                self.refusal(request)
            }

            pub fn variables(&self) -> Vec<Variable> {
                Variables::variables(self)
            }

            pub fn stable_variables(stable: &<Self as Algorithm>::Stable) -> Vec<Variable> {
                stable.variables()
            }

            pub fn role(&self) -> Role {
                Appearance::role(self)
            }

            pub fn badge(&self) -> Option<Badge> {
                Appearance::badge(self)
            }

            pub fn portrait(&self, processes: u16) -> ProcessSummary {
                self.summary(processes)
            }
        }

        impl$(<$generic: $bound>)? HasBehaviour for $algorithm {
            fn erased(plan: &Plan) -> std::rc::Rc<dyn DynAlgorithm> {
                AlgorithmAdapter::<Self>::from_plan(plan)
            }
        }
    )*};
}

first_contract! {
    TwoPhaseCommit;
    Causal;
    Reliable<P> where P: Payload;
    Uniform;
    General;
    Paxos;
    Raft;
    TwoGenerals;
    RumorMongering;
    ChangRoberts;
    Heartbeat;
    RicartAgrawala;
    SuzukiKasami;
    Abd;
    ChandyLamport;
    Berkeley;
    Cristian;
    HybridClock;
    LamportClock;
    NtpOffset;
    VectorClocks;
}
