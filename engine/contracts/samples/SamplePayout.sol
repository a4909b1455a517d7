// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

/// @title Counts the calls of `payout()`, and pays nothing.
/// @dev Anyone may call it at any time, so `payoutCount` reveals a workflow that calls twice. A real payout must check its caller.
contract SamplePayout {
    uint64 public payoutCount;

    event PayoutCalled(address indexed caller, uint64 payoutCount);

    error LocalChainOnly();

    constructor() {
        if (block.chainid != 31_337) revert LocalChainOnly();
    }

    function payout() external {
        emit PayoutCalled(msg.sender, ++payoutCount);
    }
}
