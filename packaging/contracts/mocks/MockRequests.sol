// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.4;

import {MockCallbacks} from "./MockCallbacks.sol";
import {MockMovable} from "./MockMovable.sol";

/// @title The router of Chainlink Functions consumers, for tests only: anyone can answer a request.
contract MockRequests is MockMovable, MockCallbacks {
    struct Request {
        address consumer;
        uint32 callbackGas;
    }

    uint32 public constant MAX_REQUEST_BYTES = 65_536;

    mapping(address => uint256) private nonces;
    mapping(bytes32 => Request) public pending;
    /// Mock only.
    bytes32 public lastRequestId;

    event Requested(bytes32 indexed id, address indexed consumer, uint32 callbackGas, bytes data);
    event Answered(bytes32 indexed id, bool isError);

    error RequestTooLarge(uint32 maxBytes);

    function sendRequest(uint64, bytes memory data, uint16, uint32 callbackGas, bytes32) external returns (bytes32 id) {
        if (callbackGas > MAX_CALLBACK_GAS) revert CallbackGasTooHigh(MAX_CALLBACK_GAS);
        if (data.length > MAX_REQUEST_BYTES) revert RequestTooLarge(MAX_REQUEST_BYTES);
        id = keccak256(abi.encode(block.chainid, address(this), msg.sender, nonces[msg.sender]++, callbackGas, data));
        pending[id] = Request(msg.sender, callbackGas);
        lastRequestId = id;
        emit Requested(id, msg.sender, callbackGas, data);
    }

    /// Mock only: answers with no more gas than the request asked for, which is all that a consumer can count on.
    function fulfill(bytes32 id, bytes memory response, bytes memory err) external {
        answerRequest(id, response, err, true);
    }

    /// Answers with all remaining gas.
    function answer(bytes32 id, bytes memory response, bytes memory err) external {
        if (msg.sender != writer) revert OnlyWriter();
        answerRequest(id, response, err, false);
    }

    function answerRequest(bytes32 id, bytes memory response, bytes memory err, bool capsGas) private {
        Request memory request = pending[id];
        if (request.consumer == address(0)) revert NotPending();
        delete pending[id];
        emit Answered(id, err.length > 0);
        bytes memory input = abi.encodeWithSignature("handleOracleFulfillment(bytes32,bytes,bytes)", id, response, err);
        callBack(request.consumer, request.callbackGas, capsGas, input);
    }
}
