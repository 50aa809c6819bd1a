//! Deprecated names of methods, each of which calls the method by its name of today.

/// Defines a deprecated method: `renamed!(former => current(self: &Self, argument: Type) -> Result)`.
#[macro_export]
macro_rules! renamed {
    (const $former:ident => $($signature:tt)*) => { $crate::renamed!([const] $former => $($signature)*); };
    (
        $([$constant:tt])? $former:ident => $current:ident $(<$lifetime:lifetime>)?
        ($($name:ident: $type:ty),*) $(-> $result:ty)?
    ) => {
        #[doc(hidden)]
        #[deprecated = concat!("its name is `", stringify!($current), "`")]
        pub $($constant)? fn $former $(<$lifetime>)? ($($name: $type),*) $(-> $result)? {
            Self::$current($($name),*)
        }
    };
}

mod records;
mod simulator;
