// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Feed} from "./Feed.sol";
import {Movable} from "./Movable.sol";

/// @title Writes many second-generation feeds from one report, and lets its controller stop them at once.
/// @dev The group is the writer of its feeds, and a deployment's forwarder is the writer of the group. A report names the feeds that it
/// writes, so the group stores no list.
contract FeedGroup is Movable {
    /// An entry is a feed's address, followed by its answer as an int176.
    uint256 private constant ENTRY_BYTES = 42;

    // These share the slot of `writer`.
    bool public isFrozen;
    /// When the group was last unfrozen, or zero. Values that are dated until then are refused.
    uint40 public unfrozenAtS;

    event Frozen(bool isFrozen);
    event Rejected(address indexed feed);

    error IsFrozen();
    error ObservedBeforeUnfreeze();
    error Malformed();
    error AllRejected();
    error UnderGassed();

    constructor(address writer_, address controller_) Movable(writer_, controller_) {}

    /// Freezes or unfreezes the group. Unlike a move, this needs no delay, because it cannot put a value into a feed.
    function setFrozen(bool value) external {
        if (msg.sender != controller || controller == address(0)) revert OnlyController();
        if (value == isFrozen) return;
        isFrozen = value;
        if (!value) unfrozenAtS = uint40(block.timestamp);
        emit Frozen(value);
    }

    /// Writes each entry to its feed. A feed that rejects its value, for example after a move, does not stop the others.
    function write(bytes calldata entries, uint64 observedAtMs) external {
        if (msg.sender != writer) revert OnlyWriter();
        if (isFrozen) revert IsFrozen();
        // Anyone can submit a signed report until it expires, which would let in the values that a freeze was meant to stop.
        if (observedAtMs / 1000 <= unfrozenAtS) revert ObservedBeforeUnfreeze();
        if (entries.length == 0 || entries.length % ENTRY_BYTES != 0) revert Malformed();
        bool isAnyAccepted;
        for (uint256 offset = 0; offset < entries.length; offset += ENTRY_BYTES) {
            bytes calldata entry = entries[offset:offset + ENTRY_BYTES];
            address feed = address(bytes20(entry[:20]));
            if (writeFeed(feed, int176(uint176(bytes22(entry[20:]))), observedAtMs)) isAnyAccepted = true;
            else emit Rejected(feed);
        }
        // The revert shows in a simulation, so that no relayer pays for a report that writes nothing.
        if (!isAnyAccepted) revert AllRejected();
    }

    function writeFeed(address feed, int176 answer, uint64 observedAtMs) private returns (bool isAccepted) {
        // `try` does not catch a call to an address without code.
        if (feed.code.length == 0) return false;
        uint256 gasBefore = gasleft();
        try Feed(feed).write(answer, observedAtMs) {
            return true;
        } catch {
            // A call that runs out of gas leaves only 1/64 of it (EIP-150). That must not count as a rejection, or a report could be
            // marked as delivered with some of its values missing.
            if (gasleft() < gasBefore / 32) revert UnderGassed();
            return false;
        }
    }
}
