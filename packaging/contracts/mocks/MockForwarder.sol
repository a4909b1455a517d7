// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.4;

import {IPhatReceiver} from "../interfaces/IPhatReceiver.sol";

/// @title A deployment's forwarder for tests only: anyone can deliver a report. The account that creates it stands in for the anchor.
/// @dev As on chain, a call that fails does not revert the delivery. Check the result, or `lastDelivered`.
contract MockForwarder {
    bytes32 public constant DEPLOYMENT = keccak256("mock deployment");
    bytes32 public constant BUNDLE = keccak256("mock bundle");
    uint256 private constant CALL_COST = 5_000;

    address private immutable anchor = msg.sender;
    uint256 private runs;

    /// Mock only: the gas that `deliver` gives a receiver. It starts as the Contract write brick's default.
    uint256 public deliveryGas = 200_000;
    /// Mock only: whether the last call succeeded, and its revert data if it did not.
    bool public lastDelivered;
    bytes public lastRevertData;

    error OnlyAnchor();
    error UnderGassed();

    /// Mock only: use the gas limit from your brick's settings.
    function setDeliveryGas(uint256 gasLimit) external {
        deliveryGas = gasLimit;
    }

    /// Mock only: calls `onReport` with the metadata of a new run.
    /// @param report the `abi.encode` of the values that the brick lists
    function deliver(address receiver, bytes calldata report, uint64 observedAtMs) external returns (bool delivered) {
        bytes memory metadata = abi.encode(DEPLOYMENT, BUNDLE, keccak256(abi.encode(DEPLOYMENT, ++runs)), observedAtMs);
        return callReceiver(receiver, deliveryGas, abi.encodeWithSelector(IPhatReceiver.onReport.selector, metadata, report));
    }

    /// Makes any call with exactly `gasLimit`. Returns false if it failed, or if the receiver has no code.
    function forward(address receiver, uint256 gasLimit, bytes calldata data) external returns (bool delivered) {
        if (msg.sender != anchor) revert OnlyAnchor();
        return callReceiver(receiver, gasLimit, data);
    }

    function callReceiver(address receiver, uint256 gasLimit, bytes memory data) private returns (bool delivered) {
        bytes memory output;
        if (receiver.code.length > 0) {
            uint256 available = gasleft();
            if (available - available / 64 < gasLimit + CALL_COST) revert UnderGassed();
            (delivered, output) = receiver.call{gas: gasLimit}(data);
        }
        lastDelivered = delivered;
        lastRevertData = delivered ? bytes("") : output;
    }
}
