//! Benchmarks assigning a million keys to shards under all five strategies; counts keys.

use std::cell::OnceCell;
use std::hint::black_box;
use std::rc::Rc;

use faultline_model::job;
use faultline_model::partitioning::placement::access::{Access, traffic};
use faultline_model::partitioning::placement::dataset::{DataKind, Dataset, generate};
use faultline_model::partitioning::placement::load::{Bytes, Data, loads};
use faultline_model::partitioning::placement::strategy::{Partitioner, partitioner};

const N: u32 = 1_000_000;
const N_SHARDS: u32 = 64;

thread_local! {
    static FIXTURE: OnceCell<(Data, Rc<Partitioner>)> = const { OnceCell::new() };
}

fn main() {
    model_bench::measure(|| {
        FIXTURE.with(|made| {
            let (data, partitioner) = made.get_or_init(build_fixture);
            black_box(job::run(loads(black_box(data), partitioner.clone())));
            N as usize
        })
    });
}

fn build_fixture() -> (Data, Rc<Partitioner>) {
    let kind = Some(DataKind::Names);
    let keys = Rc::new(job::run(generate(Dataset { kind: DataKind::Names, n: N, seed: 1 })));
    let traffic = Rc::new(job::run(traffic(Access::Uniform, kind, keys.clone(), 1)));
    let partitioner = Rc::new(partitioner(&keys, kind, N_SHARDS, 1));
    (Data { kind, keys, traffic, bytes: Bytes::Each(100) }, partitioner)
}
