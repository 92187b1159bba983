//! RDB tests with payloads from real servers, and with corrupt input.

use alloc::{format, string::String, vec::Vec};

use super::*;

const VECTORS: &str = include_str!("../../../../tests/rdb-vectors/payloads.txt");
const COLLECTIONS: &str = include_str!("../../../../tests/rdb-vectors/collections.txt");
const NEWER: &str = include_str!("../../../../tests/rdb-vectors/newer.txt");

struct Vector {
    name: &'static str,
    kind: &'static str,
    bytes: Vec<u8>,
    value: &'static str,
}

fn rows(text: &'static str) -> impl Iterator<Item = Vector> {
    text.lines().filter(|line| !line.starts_with('#')).map(|line| {
        let mut cells = line.splitn(4, " | ");
        let mut cell = || cells.next().unwrap();
        let (name, kind, hex) = (cell(), cell(), cell());
        Vector { name, kind, bytes: unhex(hex), value: cell() }
    })
}

fn unhex(hex: &str) -> Vec<u8> {
    let digit = |b: u8| u8::try_from((b as char).to_digit(16).unwrap()).unwrap();
    hex.as_bytes().chunks(2).map(|pair| digit(pair[0]) << 4 | digit(pair[1])).collect()
}

fn file() -> Vec<u8> {
    rows(VECTORS).find(|vector| vector.kind == "-").unwrap().bytes
}

fn items_chunked(bytes: &[u8], chunk_size: usize) -> Result<Vec<Item>, RdbError> {
    let mut loader = Loader::new();
    let mut items = Vec::new();
    let mut chunks = bytes.chunks(chunk_size);
    loop {
        let eof = chunks.len() == 0;
        match loader.next_item(eof)? {
            Step::Item(item) => items.push(item),
            Step::Hungry => loader.feed(chunks.next().unwrap()),
            Step::End => break,
        }
    }
    let read = usize::try_from(loader.position()).unwrap();
    assert!(bytes[read..].starts_with(loader.rest()));
    Ok(items)
}

fn items(bytes: &[u8]) -> Result<Vec<Item>, RdbError> {
    items_chunked(bytes, bytes.len().max(1))
}

/// The type name and elements of a value, in the format of the test vectors.
fn flatten(object: &Object) -> (&'static str, Vec<Vec<u8>>) {
    match object.clone() {
        Object::String(text) => ("string", alloc::vec![text]),
        Object::List(items) => ("list", items),
        Object::Set(mut items) => {
            items.sort();
            ("set", items)
        }
        Object::Hash(mut fields) => {
            fields.sort();
            ("hash", fields.into_iter().flat_map(|(field, value)| [field, value]).collect())
        }
        Object::SortedSet(mut members) => {
            members.sort_by(|a, b| a.1.total_cmp(&b.1).then(a.0.cmp(&b.0)));
            let text = |score| {
                let mut text = Vec::new();
                crate::server::resp::write_double(&mut text, score);
                text
            };
            (
                "zset",
                members.into_iter().flat_map(|(member, score)| [member, text(score)]).collect(),
            )
        }
    }
}

/// Writes a value again, in the compact form where the reference would use it.
fn write_object(object: &Object, to: ValueWriter<'_>) {
    let short = |text: &Vec<u8>| text.len() <= 64;
    match object {
        Object::String(text) => to.string(text),
        Object::List(items) => to.list(items.iter()),
        Object::Set(items) => {
            let numbers: Option<Vec<i64>> =
                items.iter().map(|item| crate::server::resp::parse_i64(item)).collect();
            match numbers {
                Some(mut numbers) => {
                    numbers.sort_unstable();
                    to.intset(&numbers);
                }
                None => to.set(items.len(), items.iter()),
            }
        }
        Object::Hash(fields) if fields.iter().all(|(f, v)| short(f) && short(v)) => {
            to.small_hash(fields.iter().map(|(field, value)| (field, value)));
        }
        Object::Hash(fields) => {
            to.hash(fields.len(), fields.iter().map(|(field, value)| (field, value)));
        }
        Object::SortedSet(members) if members.iter().all(|(member, _)| short(member)) => {
            to.small_zset(members.iter().map(|(member, score)| (member, *score)));
        }
        Object::SortedSet(members) => {
            to.zset(members.len(), members.iter().map(|(member, score)| (member, *score)));
        }
    }
}

#[test]
fn every_encoding_decodes_like_redis() {
    let mut seen = alloc::collections::BTreeSet::new();
    for vector in rows(COLLECTIONS) {
        let object =
            read_dump(&vector.bytes).unwrap_or_else(|error| panic!("{}: {error}", vector.name));
        let elements = vector.value.split(' ').filter(|arg| !arg.is_empty());
        let elements =
            elements.map(|arg| if arg == "-" { Vec::new() } else { unhex(arg) }).collect();
        assert_eq!(flatten(&object), (vector.kind, elements), "{}", vector.name);
        seen.insert(vector.bytes[0]);
        // Re-encoding the value must round-trip.
        let again = dump(|to| write_object(&object, to));
        assert_eq!(read_dump(&again).as_ref(), Ok(&object), "{}", vector.name);
    }
    let all = [0, 1, 2, 3, 4, 5, 9, 10, 11, 12, 13, 14, 16, 17, 18];
    assert_eq!(seen.into_iter().collect::<Vec<_>>(), all);
}

/// Reads payloads and files written by Redis 8 and Valkey 9.
#[test]
fn reads_newer_versions() {
    let mut payloads = Vec::new();
    for vector in rows(NEWER) {
        match vector.kind {
            "file" => {
                let items = items(&vector.bytes).unwrap();
                let entries = items.into_iter().filter_map(|item| match item {
                    Item::Entry { value, .. } => Some(flatten(&value)),
                    _ => None,
                });
                let mut entries: Vec<_> = entries.collect();
                entries.sort();
                payloads.sort();
                assert_eq!(entries, payloads, "{}", vector.name);
                payloads.clear();
            }
            "refused" => {
                let error = read_dump(&vector.bytes).unwrap_err();
                assert!(format!("{error}").contains("hash whose fields expire"), "{error}");
            }
            kind => {
                let elements = vector.value.split(' ').map(unhex).collect();
                let value = flatten(&read_dump(&vector.bytes).unwrap());
                assert_eq!(value, (kind, elements), "{}", vector.name);
                assert!(is_newer(&vector.bytes));
                payloads.push(value);
            }
        }
    }
}

/// Small values come out byte for byte as the reference writes them, but for the choices of the
/// compressor.
#[test]
fn small_values_encode_like_redis() {
    let blob = |payload: &[u8]| {
        let mut cur = cursor::Cursor::new(&payload[1..], 0);
        if payload[0] == kind::LIST_QUICKLIST_2 {
            assert_eq!((cur.length(), cur.length()), (Ok(1), Ok(container::PACKED)));
        }
        cur.owned_string().unwrap()
    };
    let names = ["integers", "small hash", "small zset", "intset", "digits"];
    let mut seen = 0;
    for vector in rows(COLLECTIONS).filter(|vector| vector.name.starts_with("redis:")) {
        if names.iter().any(|name| vector.name.contains(name)) {
            let again = dump(|to| write_object(&read_dump(&vector.bytes).unwrap(), to));
            assert_eq!(again[0], vector.bytes[0], "{}", vector.name);
            assert_eq!(blob(&again), blob(&vector.bytes), "{}", vector.name);
            seen += 1;
        }
    }
    assert_eq!(seen, names.len());
}

#[test]
fn real_payloads_of_strings_are_read() {
    let strings = rows(VECTORS).filter(|vector| vector.kind == "0");
    let read = strings.inspect(|vector| {
        let expected = Object::String(vector.value.as_bytes().to_vec());
        assert_eq!(read_dump(&vector.bytes), Ok(expected), "{}", vector.name);
    });
    assert!(read.count() >= 8);
}

#[test]
fn reads_a_real_file_in_chunks_of_any_size() {
    let file = file();
    let whole = items(&file).unwrap();
    assert_eq!(whole[0], Item::Aux(b"redis-ver".into(), b"7.0.15".into()));
    assert!(whole.contains(&Item::Sizes { keys: 3, expiring: 1 }));
    let entry = |key: &[u8], value| Item::Entry { key: key.into(), value, expire_ms: None };
    assert!(whole.contains(&entry(b"a", Object::String(b"1".into()))));
    assert!(whole.iter().any(|item| {
        matches!(item, Item::Entry { key, value: Object::List(_), .. } if key == b"l")
    }));
    for chunk_size in 1..40 {
        assert_eq!(items_chunked(&file, chunk_size).as_ref(), Ok(&whole), "{chunk_size}");
    }
    // Trailing data is left unread.
    let mut more = file.clone();
    more.extend_from_slice(b"*1\r\n$4\r\nPING\r\n");
    assert_eq!(items_chunked(&more, 7).as_ref(), Ok(&whole));
}

#[test]
fn streams_and_modules_give_specific_errors() {
    let mut file = b"REDIS0010".to_vec();
    file.extend_from_slice(&[19, 3]);
    file.extend_from_slice(b"log");
    assert_eq!(
        format!("{}", items(&file).unwrap_err()),
        "key 'log' holds a stream (type 19), which is not supported"
    );
    file[9] = 7;
    assert_eq!(
        format!("{}", items(&file).unwrap_err()),
        "key 'log' holds a value of a module (type 7), which is not supported"
    );
    file[9] = 0xF7;
    assert_eq!(items(&file), Err(RdbError::Module));
}

#[test]
fn snapshot_round_trips() {
    let strings: [&[u8]; 12] = [
        b"",
        b"0",
        b"-0",
        b"+1",
        b"007",
        b"127",
        b"-32768",
        b"2147483647",
        b"2147483648",
        &[b'x'; 63],
        &[b'y'; 64],
        &[b'z'; 20_000],
    ];
    let mut writer = Writer::new();
    writer.aux("redis-ver", b"7.0.15");
    writer.database(0, 24, 12);
    let mut bytes = Vec::new();
    for text in strings {
        writer.key(text, None).string(b"v");
        writer.key(b"k", Some(1_700_000_000_123)).string(text);
        // Taking the output in chunks must not change it.
        bytes.append(&mut writer.take());
    }
    bytes.append(&mut writer.finish());
    let mut read = items(&bytes).unwrap().into_iter().skip(3);
    for text in strings {
        let value = Object::String(b"v".into());
        assert_eq!(read.next(), Some(Item::Entry { key: text.into(), value, expire_ms: None }));
        let value = Object::String(text.into());
        let expire_ms = Some(1_700_000_000_123);
        assert_eq!(read.next(), Some(Item::Entry { key: b"k".into(), value, expire_ms }));
        assert_eq!(read_dump(&dump(|to| to.string(text))), Ok(Object::String(text.into())));
    }
    assert_eq!(read.next(), None);

    // Truncation and bit flips are detected.
    for len in 0..200 {
        assert!(items(&bytes[..len]).is_err(), "{len}");
    }
    for at in (0..bytes.len()).step_by(97) {
        let mut bad = bytes.clone();
        bad[at] ^= 0x10;
        assert!(items(&bad).is_err(), "{at}");
    }
    // A checksum of 0 means that none was computed.
    let mut bare = bytes;
    let len = bare.len();
    bare[len - 8..].fill(0);
    assert!(items(&bare).is_ok());
}

#[test]
fn lists_are_split_into_nodes() {
    let elements: Vec<Vec<u8>> =
        (0..3000_u32).map(|n| format!("element {n}").into_bytes()).collect();
    let list = Object::List(elements);
    let payload = dump(|to| write_object(&list, to));
    assert_eq!(read_dump(&payload).as_ref(), Ok(&list));
    assert!(payload[1] > 4, "nodes of eight kilobytes each");
}

#[test]
fn integers_encode_like_redis() {
    for (text, hex) in
        [("-5", "00c0fb0a0049c4c6f4d7263f68"), ("300", "00c12c010a00954261f265825c10")]
    {
        assert_eq!(dump(|to| to.string(text.as_bytes())), unhex(hex), "{text}");
    }
    assert_eq!(dump(|to| to.string(b"hello")), unhex("000568656c6c6f0a006372df766534200a"));
}

#[test]
fn unsupported_versions_give_the_redis_error() {
    let error = items(b"REDIS0015\xff").unwrap_err();
    assert_eq!(format!("{error}"), "Can't handle RDB format version 15");
    assert_eq!(items(b"VALKEY081\xff"), Err(RdbError::Version(81)));
    for bad in
        [&b"REDIS00x1"[..], b"VALKEY", b"VALKEX080", b"", b"RADIS0010", b"REDI", b"GET / HTTP/1.1"]
    {
        let reason = items(bad).unwrap_err();
        assert!(matches!(reason, RdbError::NoMagic | RdbError::Truncated(_)), "{reason:?}");
    }
}

#[test]
fn rejects_invalid_footers() {
    let good = dump(|to| to.string(b"hello"));
    let mut newer = good.clone();
    newer[7] = 15;
    assert_eq!(read_dump(&newer), Err(RdbError::Version(15)));
    let mut other = good.clone();
    other[3] ^= 1;
    assert!(matches!(read_dump(&other), Err(RdbError::Checksum { .. })));
    for len in 0..good.len() {
        assert!(read_dump(&good[..len]).is_err());
    }
}

fn with_footer(mut body: Vec<u8>) -> Vec<u8> {
    body.extend_from_slice(&VERSION.to_le_bytes());
    let sum = crate::server::formats::crc64::crc64(&body);
    body.extend_from_slice(&sum.to_le_bytes());
    body
}

fn decoded_size(object: &Object) -> usize {
    flatten(object).1.iter().map(|text| text.len() + 1).sum()
}

proptest::proptest! {
    /// Real payloads with random changes and a recomputed checksum.
    #[test]
    fn corrupt_payloads_never_panic(which in 0_usize..24,
        changes in proptest::collection::vec((0_usize..4000, 0_u8..), 1..6), cut in 0_usize..40) {
        let vector = rows(COLLECTIONS).nth(which).unwrap();
        let mut body = vector.bytes[..vector.bytes.len() - 10].to_vec();
        for (at, to) in changes {
            let at = at % body.len();
            body[at] = to;
        }
        body.truncate(body.len().saturating_sub(cut.saturating_sub(20)).max(1));
        let len = body.len();
        if let Ok(object) = read_dump(&with_footer(body)) {
            proptest::prop_assert!(decoded_size(&object) <= len * 88 * 20);
            let again = dump(|to| write_object(&object, to));
            if !matches!(object, Object::Set(_)) {
                proptest::prop_assert_eq!(read_dump(&again), Ok(object));
            }
        }
    }

    #[test]
    fn arbitrary_input_never_panics(tail: Vec<u8>, chunk_size in 1_usize..9, ops in proptest::collection::vec(
        (proptest::sample::select(&[0_u8, 1, 2, 3, 4, 5, 9, 10, 11, 12, 13, 14, 16, 17, 18, 20, 24,
            0xF4, 0xF5, 0xF7, 0xF8, 0xF9, 0xFA, 0xFB, 0xFC, 0xFD, 0xFE, 0xFF, 0xC3, 0x81, 0x80][..]),
            proptest::collection::vec(0_u8.., 0..6)), 0..12)) {
        let mut bytes = b"REDIS0010".to_vec();
        for (op, more) in ops {
            bytes.push(op);
            bytes.extend(more);
        }
        bytes.extend(tail);
        let whole = items(&bytes);
        if let Ok(items) = &whole {
            let size: usize = items.iter().map(|item| match item {
                Item::Entry { key, value, .. } => key.len() + decoded_size(value),
                _ => 0,
            }).sum();
            proptest::prop_assert!(size <= bytes.len() * 88 * 20);
        }
        // Chunked input gives the same result, including the error offset.
        proptest::prop_assert_eq!(items_chunked(&bytes, chunk_size), whole);
        drop(read_dump(&bytes));
        let _text: String = format!("{:?}", with_footer(bytes));
    }
}
