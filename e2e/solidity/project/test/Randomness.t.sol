// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IRandomness} from "phat-bricks-contracts/interfaces/IRandomness.sol";
import {MockRandomness} from "phat-bricks-contracts/mocks/MockRandomness.sol";
import {CallbackSuite, ScriptedConsumer} from "./CallbackSuite.sol";

abstract contract RandomnessSuite is CallbackSuite {
    function encodeRequest(uint32 callbackGas) internal pure override returns (bytes memory) {
        return encodeRequest(3, callbackGas, 2);
    }

    function encodeRequest(uint16 confirmations, uint32 callbackGas, uint32 words) internal pure returns (bytes memory) {
        return abi.encodeCall(IRandomness.requestRandomWords, IRandomness.RandomWordsRequest(0, 7, confirmations, callbackGas, words, ""));
    }

    function encodeAnswer(bytes32 request) internal view override returns (bytes memory) {
        return abi.encodeCall(IRandomness.answer, (request, vm.envBytes("SIGNATURE")));
    }

    function testFixesTheRoundOfARequest() public {
        bytes32 next = keccak256(abi.encode(block.chainid, target, consumer, 1));
        vm.expectEmit(target);
        emit IRandomness.Requested(next, address(consumer), 5, uint48(vm.envUint("ROUND")), 2);
        require(consumer.request(target, encodeRequest(5)) == next);
    }

    function testDerivesTheWordsFromTheSignature() public {
        bytes32 seed = keccak256(abi.encodePacked(vm.envBytes("SIGNATURE"), id));
        vm.expectEmit(target);
        emit IRandomness.Answered(id, seed);
        expectAnswer(id, 2_000_000, "");
        uint256[] memory words = new uint256[](2);
        for (uint256 i = 0; i < 2; ++i) words[i] = uint256(keccak256(abi.encode(seed, i)));
        requireReceived(words);
    }

    function testLimitsWordsAndConfirmations() public {
        consumer.request(target, encodeRequest(200, 0, 500));
        vm.expectRevert(abi.encodeWithSelector(IRandomness.TooManyWords.selector, 500));
        consumer.request(target, encodeRequest(200, 0, 501));
        vm.expectRevert(abi.encodeWithSelector(IRandomness.TooManyConfirmations.selector, 200));
        consumer.request(target, encodeRequest(201, 0, 500));
    }

    function testNeverReentersACallback() public {
        bytes32 second = consumer.request(target, encodeRequest(300_000));
        consumer.configure(ScriptedConsumer.Behaviour.Reenter, 0, encodeAnswer(second));
        expectAnswer(id, 2_000_000, "");
        require(bytes4(consumer.innerResult()) == IRandomness.CallbackInProgress.selector);
        expectAnswer(second, 2_000_000, "");
    }

    function requireReceived(uint256[] memory words) internal view {
        require(consumer.lastCallHash() == keccak256(abi.encodeWithSignature("rawFulfillRandomWords(uint256,uint256[])", id, words)));
    }
}

contract ReleasedRandomnessTest is RandomnessSuite {
    function create() internal override returns (address) {
        return createReleased("RANDOMNESS", "");
    }
}

contract MockRandomnessTest is RandomnessSuite {
    function create() internal override returns (address) {
        return address(new MockRandomness());
    }

    function testFulfillsWithAsManyChosenWordsAsRequested() public {
        uint256[] memory words = new uint256[](2);
        words[1] = 42;
        vm.expectRevert(abi.encodeWithSelector(MockRandomness.WrongWordCount.selector, 2));
        MockRandomness(target).fulfillWithWords(uint256(id), new uint256[](1));
        MockRandomness(target).fulfillWithWords(uint256(id), words);
        requireReceived(words);
    }

    function testFulfillsAtTheTimeWithWhichFoundryStarts() public {
        vm.warp(1);
        consumer.request(target, encodeRequest(300_000));
        MockRandomness(target).fulfill(MockRandomness(target).lastRequestId());
        require(consumer.calls() == 1 && consumer.gasReceived() < 300_000);
    }
}
