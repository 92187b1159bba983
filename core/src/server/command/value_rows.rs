//! The command table for collections, bitmaps and cross-database commands. See `rows` for the
//! syntax.

use super::{
    exec::{
        bits, blocking, databases, hashes, lists, random_elements, scans, set_ops, sets, zranges,
        zsets,
    },
    keyspecs::{
        BITOP, CHANGE, COPY, EXTEND, INSPECT, MOVE, NO_KEYS, PUT_FROM, PUT_FROM_ALL, READ,
        READ_ALL, READ_COUNTED, REDUCE, TAKE, TAKE_BUT_LAST, TAKE_COUNTED, TAKE_COUNTED_SECOND,
        UPDATE, UPDATE_FROM_ALL,
    },
    rows::rows,
};

rows!(pub(super) VALUE_ROWS "":
    "hset" -4 [WRITE DENYOOM FAST] [HASH] UPDATE []
        Hash "2.0.0" "Sets fields of a hash." emits ["hset"] => hashes::hset;
    "hsetnx" 4 [WRITE DENYOOM FAST] [HASH] EXTEND []
        Hash "2.0.0" "Sets a field if it is free." emits ["hset"] => hashes::hsetnx;
    "hmset" -4 [WRITE DENYOOM FAST] [HASH] UPDATE []
        Hash "2.0.0" "Sets fields of a hash; older form of HSET." emits ["hset"] => hashes::hmset;
    "hget" 3 [READONLY FAST] [HASH] READ []
        Hash "2.0.0" "Reads a field." => hashes::hget;
    "hmget" -3 [READONLY FAST] [HASH] READ []
        Hash "2.0.0" "Reads several fields." => hashes::hmget;
    "hgetall" 2 [READONLY] [HASH] READ ["nondeterministic_output_order"]
        Hash "2.0.0" "Reads a whole hash." => hashes::hgetall;
    "hdel" -3 [WRITE FAST] [HASH] REDUCE []
        Hash "2.0.0" "Deletes fields." emits ["hdel"] => hashes::hdel;
    "hexists" 3 [READONLY FAST] [HASH] INSPECT []
        Hash "2.0.0" "Tells whether a field exists." => hashes::hexists;
    "hlen" 2 [READONLY FAST] [HASH] INSPECT []
        Hash "2.0.0" "Counts the fields." => hashes::hlen;
    "hstrlen" 3 [READONLY FAST] [HASH] INSPECT []
        Hash "3.2.0" "Tells how long a field's value is." => hashes::hstrlen;
    "hkeys" 2 [READONLY] [HASH] READ ["nondeterministic_output_order"]
        Hash "2.0.0" "Lists the fields." => hashes::hkeys;
    "hvals" 2 [READONLY] [HASH] READ ["nondeterministic_output_order"]
        Hash "2.0.0" "Lists the values." => hashes::hvals;
    "hincrby" 4 [WRITE DENYOOM FAST] [HASH] CHANGE []
        Hash "2.0.0" "Adds to a number in a field." emits ["hincrby"] => hashes::hincrby;
    "hincrbyfloat" 4 [WRITE DENYOOM FAST] [HASH] CHANGE []
        Hash "2.6.0" "Adds to a floating point number in a field."
        emits ["hincrbyfloat"] => hashes::hincrbyfloat;
    "hscan" -3 [READONLY] [HASH] READ ["nondeterministic_output"]
        Hash "2.8.0" "Goes through a hash in steps." => scans::hscan;
    "hrandfield" -2 [READONLY] [HASH] READ ["nondeterministic_output"]
        Hash "6.2.0" "Draws fields by chance." => random_elements::hrandfield;
    "lpush" -3 [WRITE DENYOOM FAST] [LIST] EXTEND []
        List "1.0.0" "Adds elements at the head." emits ["lpush"] => lists::lpush;
    "rpush" -3 [WRITE DENYOOM FAST] [LIST] EXTEND []
        List "1.0.0" "Adds elements at the tail." emits ["rpush"] => lists::rpush;
    "lpushx" -3 [WRITE DENYOOM FAST] [LIST] EXTEND []
        List "2.2.0" "Adds elements at the head of a list that exists."
        emits ["lpush"] => lists::lpushx;
    "rpushx" -3 [WRITE DENYOOM FAST] [LIST] EXTEND []
        List "2.2.0" "Adds elements at the tail of a list that exists."
        emits ["rpush"] => lists::rpushx;
    "lpop" -2 [WRITE FAST] [LIST] TAKE []
        List "1.0.0" "Takes elements from the head." emits ["lpop"] => lists::lpop;
    "rpop" -2 [WRITE FAST] [LIST] TAKE []
        List "1.0.0" "Takes elements from the tail." emits ["rpop"] => lists::rpop;
    "llen" 2 [READONLY FAST] [LIST] INSPECT []
        List "1.0.0" "Counts the elements." => lists::llen;
    "lrange" 4 [READONLY] [LIST] READ []
        List "1.0.0" "Reads a part of a list." => lists::lrange;
    "lindex" 3 [READONLY] [LIST] READ []
        List "1.0.0" "Reads an element by its place." => lists::lindex;
    "lset" 4 [WRITE DENYOOM] [LIST] UPDATE []
        List "1.0.0" "Replaces an element by its place." emits ["lset"] => lists::lset;
    "linsert" 5 [WRITE DENYOOM] [LIST] EXTEND []
        List "2.2.0" "Puts an element beside another one." emits ["linsert"] => lists::linsert;
    "lrem" 4 [WRITE] [LIST] REDUCE []
        List "1.0.0" "Deletes elements that equal a value." emits ["lrem"] => lists::lrem;
    "ltrim" 4 [WRITE] [LIST] REDUCE []
        List "1.0.0" "Keeps only a part of a list." emits ["ltrim"] => lists::ltrim;
    "lpos" -3 [READONLY] [LIST] READ []
        List "6.0.6" "Finds the places of a value." => lists::lpos;
    "lmove" 5 [WRITE DENYOOM] [LIST] MOVE []
        List "6.2.0" "Moves an element from one end to another." emits [by handler] => lists::lmove;
    "rpoplpush" 3 [WRITE DENYOOM] [LIST] MOVE []
        List "1.2.0" "Moves an element from a tail to a head."
        emits [by handler] => lists::rpoplpush;
    "lmpop" -4 [WRITE MOVABLEKEYS] [LIST] TAKE_COUNTED []
        List "7.0.0" "Takes elements from the first list that has some."
        emits [as propagated] => lists::lmpop;
    "blpop" -3 [WRITE NOSCRIPT BLOCKING] [LIST] TAKE_BUT_LAST []
        List "2.0.0" "Takes the head of the first list that has one, or waits for it."
        emits [as propagated] => blocking::pop_or_block;
    "brpop" -3 [WRITE NOSCRIPT BLOCKING] [LIST] TAKE_BUT_LAST []
        List "2.0.0" "Takes the tail of the first list that has one, or waits for it."
        emits [as propagated] => blocking::pop_or_block;
    "blmove" 6 [WRITE DENYOOM NOSCRIPT BLOCKING] [LIST] MOVE []
        List "6.2.0" "Moves an element from one end to another, or waits for it."
        emits [by handler] => blocking::pop_or_block;
    "brpoplpush" 4 [WRITE DENYOOM NOSCRIPT BLOCKING] [LIST] MOVE []
        List "2.2.0" "Moves an element from a tail to a head, or waits for it."
        emits [by handler] => blocking::pop_or_block;
    "blmpop" -5 [WRITE BLOCKING MOVABLEKEYS] [LIST] TAKE_COUNTED_SECOND []
        List "7.0.0" "Takes elements from the first list that has some, or waits for them."
        emits [as propagated] => blocking::pop_or_block;
    "bzpopmin" -3 [WRITE NOSCRIPT BLOCKING FAST] [SORTEDSET] TAKE_BUT_LAST []
        SortedSet "5.0.0" "Takes the lowest member of the first set that has one, or waits."
        emits [as propagated] => blocking::pop_or_block;
    "bzpopmax" -3 [WRITE NOSCRIPT BLOCKING FAST] [SORTEDSET] TAKE_BUT_LAST []
        SortedSet "5.0.0" "Takes the highest member of the first set that has one, or waits."
        emits [as propagated] => blocking::pop_or_block;
    "bzmpop" -5 [WRITE BLOCKING MOVABLEKEYS] [SORTEDSET] TAKE_COUNTED_SECOND []
        SortedSet "7.0.0" "Takes members of the first set that has some, or waits for them."
        emits [as propagated] => blocking::pop_or_block;
    "sadd" -3 [WRITE DENYOOM FAST] [SET] EXTEND []
        Set "1.0.0" "Adds members." emits ["sadd"] => sets::sadd;
    "srem" -3 [WRITE FAST] [SET] REDUCE []
        Set "1.0.0" "Deletes members." emits ["srem"] => sets::srem;
    "sismember" 3 [READONLY FAST] [SET] INSPECT []
        Set "1.0.0" "Tells whether something is a member." => sets::sismember;
    "smismember" -3 [READONLY FAST] [SET] READ []
        Set "6.2.0" "Tells which of some things are members." => sets::smismember;
    "smembers" 2 [READONLY] [SET] READ ["nondeterministic_output_order"]
        Set "1.0.0" "Lists the members." => sets::smembers;
    "scard" 2 [READONLY FAST] [SET] INSPECT []
        Set "1.0.0" "Counts the members." => sets::scard;
    "spop" -2 [WRITE FAST] [SET] TAKE ["nondeterministic_output"]
        Set "1.0.0" "Takes members by chance." emits ["spop"] => random_elements::spop;
    "srandmember" -2 [READONLY] [SET] READ ["nondeterministic_output"]
        Set "1.0.0" "Draws members by chance." => random_elements::srandmember;
    "smove" 4 [WRITE FAST] [SET] MOVE []
        Set "1.0.0" "Moves a member to another set." emits [by handler] => sets::smove;
    "sinter" -2 [READONLY] [SET] READ_ALL ["nondeterministic_output_order"]
        Set "1.0.0" "Lists what is in all sets." => set_ops::sinter;
    "sinterstore" -3 [WRITE DENYOOM] [SET] UPDATE_FROM_ALL []
        Set "1.0.0" "Keeps what is in all sets."
        emits ["sinterstore" or del] => set_ops::sinterstore;
    "sintercard" -3 [READONLY MOVABLEKEYS] [SET] READ_COUNTED []
        Set "7.0.0" "Counts what is in all sets." => set_ops::sintercard;
    "sunion" -2 [READONLY] [SET] READ_ALL ["nondeterministic_output_order"]
        Set "1.0.0" "Lists what is in any of the sets." => set_ops::sunion;
    "sunionstore" -3 [WRITE DENYOOM] [SET] PUT_FROM_ALL []
        Set "1.0.0" "Keeps what is in any of the sets."
        emits ["sunionstore" or del] => set_ops::sunionstore;
    "sdiff" -2 [READONLY] [SET] READ_ALL ["nondeterministic_output_order"]
        Set "1.0.0" "Lists what is in the first set only." => set_ops::sdiff;
    "sdiffstore" -3 [WRITE DENYOOM] [SET] PUT_FROM_ALL []
        Set "1.0.0" "Keeps what is in the first set only."
        emits ["sdiffstore" or del] => set_ops::sdiffstore;
    "sscan" -3 [READONLY] [SET] READ ["nondeterministic_output"]
        Set "2.8.0" "Goes through a set in steps." => scans::sscan;
    "zadd" -4 [WRITE DENYOOM FAST] [SORTEDSET] UPDATE []
        SortedSet "1.2.0" "Adds members, or changes their scores."
        emits [by handler] => zsets::zadd;
    "zrem" -3 [WRITE FAST] [SORTEDSET] REDUCE []
        SortedSet "1.2.0" "Deletes members." emits ["zrem"] => zsets::zrem;
    "zscore" 3 [READONLY FAST] [SORTEDSET] READ []
        SortedSet "1.2.0" "Tells a member's score." => zsets::zscore;
    "zmscore" -3 [READONLY FAST] [SORTEDSET] READ []
        SortedSet "6.2.0" "Tells the scores of several members." => zsets::zmscore;
    "zincrby" 4 [WRITE DENYOOM FAST] [SORTEDSET] CHANGE []
        SortedSet "1.2.0" "Adds to a score." emits [by handler] => zsets::zincrby;
    "zcard" 2 [READONLY FAST] [SORTEDSET] INSPECT []
        SortedSet "1.2.0" "Counts the members." => zsets::zcard;
    "zcount" 4 [READONLY FAST] [SORTEDSET] READ []
        SortedSet "2.0.0" "Counts the members between two scores." => zranges::zcount;
    "zlexcount" 4 [READONLY FAST] [SORTEDSET] READ []
        SortedSet "2.8.9" "Counts the members between two names." => zranges::zlexcount;
    "zrank" 3 [READONLY FAST] [SORTEDSET] READ []
        SortedSet "2.0.0" "Tells how many members come before one." => zsets::zrank;
    "zrevrank" 3 [READONLY FAST] [SORTEDSET] READ []
        SortedSet "2.0.0" "Tells how many members come after one." => zsets::zrevrank;
    "zrange" -4 [READONLY] [SORTEDSET] READ []
        SortedSet "1.2.0" "Lists members between two ranks, scores or names." => zranges::zrange;
    "zrangestore" -5 [WRITE DENYOOM] [SORTEDSET] PUT_FROM []
        SortedSet "6.2.0" "Keeps members between two ranks, scores or names."
        emits ["zrangestore" or del] => zranges::zrangestore;
    "zrevrange" -4 [READONLY] [SORTEDSET] READ []
        SortedSet "1.2.0" "Lists members between two ranks from the end." => zranges::zrevrange;
    "zrangebyscore" -4 [READONLY] [SORTEDSET] READ []
        SortedSet "1.0.5" "Lists members between two scores." => zranges::zrangebyscore;
    "zrevrangebyscore" -4 [READONLY] [SORTEDSET] READ []
        SortedSet "2.2.0" "Lists members between two scores, highest first."
        => zranges::zrevrangebyscore;
    "zrangebylex" -4 [READONLY] [SORTEDSET] READ []
        SortedSet "2.8.9" "Lists members between two names." => zranges::zrangebylex;
    "zrevrangebylex" -4 [READONLY] [SORTEDSET] READ []
        SortedSet "2.8.9" "Lists members between two names, last first." => zranges::zrevrangebylex;
    "zremrangebyrank" 4 [WRITE] [SORTEDSET] REDUCE []
        SortedSet "2.0.0" "Deletes members between two ranks."
        emits ["zremrangebyrank"] => zranges::zremrangebyrank;
    "zremrangebyscore" 4 [WRITE] [SORTEDSET] REDUCE []
        SortedSet "1.2.0" "Deletes members between two scores."
        emits ["zremrangebyscore"] => zranges::zremrangebyscore;
    "zremrangebylex" 4 [WRITE] [SORTEDSET] REDUCE []
        SortedSet "2.8.9" "Deletes members between two names."
        emits ["zremrangebylex"] => zranges::zremrangebylex;
    "zpopmin" -2 [WRITE FAST] [SORTEDSET] TAKE []
        SortedSet "5.0.0" "Takes the members with the lowest scores."
        emits ["zpopmin"] => zsets::zpopmin;
    "zpopmax" -2 [WRITE FAST] [SORTEDSET] TAKE []
        SortedSet "5.0.0" "Takes the members with the highest scores."
        emits ["zpopmax"] => zsets::zpopmax;
    "zmpop" -4 [WRITE MOVABLEKEYS] [SORTEDSET] TAKE_COUNTED []
        SortedSet "7.0.0" "Takes members from the first sorted set that has some."
        emits [as propagated] => zsets::zmpop;
    "zscan" -3 [READONLY] [SORTEDSET] READ ["nondeterministic_output"]
        SortedSet "2.8.0" "Goes through a sorted set in steps." => scans::zscan;
    "zrandmember" -2 [READONLY] [SORTEDSET] READ ["nondeterministic_output"]
        SortedSet "6.2.0" "Draws members by chance." => random_elements::zrandmember;
    "setbit" 4 [WRITE DENYOOM] [BITMAP] CHANGE []
        Bitmap "2.2.0" "Sets or clears a bit." emits ["setbit"] => bits::setbit;
    "getbit" 3 [READONLY FAST] [BITMAP] READ []
        Bitmap "2.2.0" "Reads a bit." => bits::getbit;
    "bitcount" -2 [READONLY] [BITMAP] READ []
        Bitmap "2.6.0" "Counts the bits that are set." => bits::bitcount;
    "bitpos" -3 [READONLY] [BITMAP] READ []
        Bitmap "2.8.7" "Finds the first bit of a kind." => bits::bitpos;
    "bitop" -4 [WRITE DENYOOM] [BITMAP] BITOP []
        Bitmap "2.6.0" "Combines strings bit by bit." emits ["set" or del] => bits::bitop;
    "copy" -3 [WRITE DENYOOM NOTIFIES] [KEYSPACE] COPY []
        Generic "6.2.0" "Copies a key." emits [by handler] => databases::copy;
    "move" 3 [WRITE FAST NOTIFIES] [KEYSPACE] CHANGE []
        Generic "1.0.0" "Moves a key to another database; a cluster has only one."
        emits [by handler] => databases::move_to;
    "swapdb" 3 [WRITE FAST] [KEYSPACE DANGEROUS] NO_KEYS []
        Server "4.0.0" "Exchanges two databases; a cluster has only one."
        emits [nothing] => databases::swapdb;
);
