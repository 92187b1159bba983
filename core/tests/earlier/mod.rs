//! Programs written for earlier releases, kept unchanged. If one stops compiling or fails,
//! compatibility is broken.

#[expect(deprecated, reason = "paths of that time lead to the same things")]
mod release_1;
mod release_2;

#[test]
fn a_program_of_the_first_release_runs() {
    release_1::main();
}

#[test]
fn a_program_of_the_second_release_runs() {
    release_2::main();
}
