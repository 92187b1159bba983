//! File and replication formats: RDB, DUMP, the append only file, and the compact encodings inside
//! them.

pub mod aof;
pub mod crc64;
pub mod lzf;
pub mod manifest;
pub mod packed;
pub mod rdb;
