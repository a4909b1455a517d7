// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.4;

import {MockFeed} from "./MockFeed.sol";
import {MockMovable} from "./MockMovable.sol";

/// @title A feed group for tests only: anyone can set the answers of mock feeds, unless the group is frozen.
contract MockFeedGroup is MockMovable {
    /// An entry is a feed's address, followed by its answer as an int176.
    uint256 private constant ENTRY_BYTES = 42;

    bool public isFrozen;
    uint40 public unfrozenAtS;

    event Frozen(bool isFrozen);
    event Rejected(address indexed feed);

    error IsFrozen();
    error ObservedBeforeUnfreeze();
    error Malformed();
    error AllRejected();
    error UnderGassed();

    /// Mock only: calls `setAnswer` on each feed. The group need not be their writer.
    function setAnswers(MockFeed[] calldata feeds, int256[] calldata answers) external {
        if (isFrozen) revert IsFrozen();
        if (feeds.length == 0 || feeds.length != answers.length) revert Malformed();
        for (uint256 index = 0; index < feeds.length; ++index) feeds[index].setAnswer(answers[index]);
    }

    function setFrozen(bool value) external {
        if (msg.sender != controller || controller == address(0)) revert OnlyController();
        if (value == isFrozen) return;
        isFrozen = value;
        if (!value) unfrozenAtS = uint40(block.timestamp);
        emit Frozen(value);
    }

    /// Writes each entry to its feed. A feed that rejects its value does not stop the others.
    function write(bytes calldata entries, uint64 observedAtMs) external {
        if (msg.sender != writer) revert OnlyWriter();
        if (isFrozen) revert IsFrozen();
        if (observedAtMs / 1000 <= unfrozenAtS) revert ObservedBeforeUnfreeze();
        if (entries.length == 0 || entries.length % ENTRY_BYTES != 0) revert Malformed();
        bool isAnyAccepted;
        for (uint256 offset = 0; offset < entries.length; offset += ENTRY_BYTES) {
            (address feed, int176 answer) = decodeEntry(entries[offset:offset + ENTRY_BYTES]);
            if (writeFeed(feed, answer, observedAtMs)) isAnyAccepted = true;
            else emit Rejected(feed);
        }
        if (!isAnyAccepted) revert AllRejected();
    }

    /// Solidity 0.8.4 cannot convert `bytes` to `bytes20`, so this reads the entry's first and last word.
    function decodeEntry(bytes calldata entry) private pure returns (address feed, int176 answer) {
        feed = address(bytes20(abi.decode(entry[:32], (bytes32))));
        answer = int176(abi.decode(entry[ENTRY_BYTES - 32:], (int256)));
    }

    function writeFeed(address feed, int176 answer, uint64 observedAtMs) private returns (bool isAccepted) {
        if (feed.code.length == 0) return false;
        uint256 gasBefore = gasleft();
        try MockFeed(feed).write(answer, observedAtMs) {
            return true;
        } catch {
            if (gasleft() < gasBefore / 32) revert UnderGassed();
            return false;
        }
    }
}
