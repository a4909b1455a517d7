// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.4;

import {IRandomness} from "../interfaces/IRandomness.sol";
import {MockCallbacks} from "./MockCallbacks.sol";

/// @title The coordinator of Chainlink VRF v2.5 consumers, for tests only: it verifies no signature, so anyone can choose the words.
contract MockRandomness is MockCallbacks {
    struct Request {
        address consumer;
        uint48 round;
        uint32 callbackGas;
        uint16 words;
    }

    uint32 public constant MAX_WORDS = 500;
    uint16 public constant MAX_CONFIRMATIONS = 200;

    // The timing of drand quicknet, and the wait on public chains.
    uint256 public constant genesisS = 1692803367;
    uint256 public constant periodS = 3;
    uint256 public constant marginS = 30;
    uint256 public constant blockS = 12;

    mapping(address => uint256) private nonces;
    mapping(bytes32 => Request) public pending;
    /// Mock only.
    uint256 public lastRequestId;

    event Requested(bytes32 indexed id, address indexed consumer, uint32 callbackGas, uint48 round, uint16 words);
    event Answered(bytes32 indexed id, bytes32 seed);

    error TooManyWords(uint32 max);
    error TooManyConfirmations(uint16 max);
    /// Mock only.
    error WrongWordCount(uint16 requested);

    function requestRandomWords(IRandomness.RandomWordsRequest calldata request) external returns (uint256 requestId) {
        if (request.callbackGas > MAX_CALLBACK_GAS) revert CallbackGasTooHigh(MAX_CALLBACK_GAS);
        if (request.words > MAX_WORDS) revert TooManyWords(MAX_WORDS);
        if (request.confirmations > MAX_CONFIRMATIONS) revert TooManyConfirmations(MAX_CONFIRMATIONS);
        uint256 dueS = block.timestamp + marginS + request.confirmations * blockS;
        // Foundry's clock starts at 1, long before the beacon's first round.
        uint48 round = dueS < genesisS ? 1 : uint48((dueS - genesisS) / periodS + 2);
        bytes32 id = keccak256(abi.encode(block.chainid, address(this), msg.sender, nonces[msg.sender]++));
        pending[id] = Request(msg.sender, round, request.callbackGas, uint16(request.words));
        emit Requested(id, msg.sender, request.callbackGas, round, uint16(request.words));
        return lastRequestId = uint256(id);
    }

    /// Mock only: answers with words that follow from the id. The callback gets no more gas than the request asked for.
    function fulfill(uint256 requestId) external {
        bytes32 seed = keccak256(abi.encode(requestId));
        answerRequest(bytes32(requestId), seed, wordsOf(bytes32(requestId), seed), true);
    }

    /// Mock only: the same with words of your choice.
    function fulfillWithWords(uint256 requestId, uint256[] memory words) external {
        answerRequest(bytes32(requestId), bytes32(0), words, true);
    }

    /// Answers with all remaining gas, and with the words that the real contract derives from `signature`. Any bytes are accepted.
    function answer(bytes32 id, bytes calldata signature) external {
        bytes32 seed = keccak256(abi.encodePacked(signature, id));
        answerRequest(id, seed, wordsOf(id, seed), false);
    }

    function wordsOf(bytes32 id, bytes32 seed) private view returns (uint256[] memory words) {
        words = new uint256[](pending[id].words);
        for (uint256 i = 0; i < words.length; ++i) words[i] = uint256(keccak256(abi.encode(seed, i)));
    }

    function answerRequest(bytes32 id, bytes32 seed, uint256[] memory words, bool capsGas) private {
        Request memory request = pending[id];
        if (request.consumer == address(0)) revert NotPending();
        if (words.length != request.words) revert WrongWordCount(request.words);
        delete pending[id];
        emit Answered(id, seed);
        bytes memory input = abi.encodeWithSignature("rawFulfillRandomWords(uint256,uint256[])", id, words);
        callBack(request.consumer, request.callbackGas, capsGas, input);
    }
}
