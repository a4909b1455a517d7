// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IRequests} from "phat-bricks-contracts/interfaces/IRequests.sol";
import {Harness} from "./Harness.sol";
import {ScriptedConsumer} from "./ScriptedConsumer.sol";

/// What the router and the randomness coordinator have in common.
abstract contract CallbackSuite is Harness {
    ScriptedConsumer internal consumer = new ScriptedConsumer();
    address internal target;
    bytes32 internal id;

    function create() internal virtual returns (address);
    function encodeRequest(uint32 callbackGas) internal pure virtual returns (bytes memory);
    function encodeAnswer(bytes32 request) internal view virtual returns (bytes memory);

    function setUp() public {
        vm.warp(NOW_S);
        target = create();
        id = consumer.request(target, encodeRequest(300_000));
    }

    function testAnswersOnceWithAllRemainingGas() public {
        expectAnswer(id, 2_000_000, "");
        require(consumer.gasReceived() > 1_500_000);
        expectAnswer(id, 2_000_000, abi.encodePacked(IRequests.NotPending.selector));
    }

    function testAFailedCallbackLeavesTheRequestOpen() public {
        consumer.configure(ScriptedConsumer.Behaviour.Revert, 0, "");
        expectAnswer(id, 2_000_000, failed(reasonOf("not now")));
        consumer.configure(ScriptedConsumer.Behaviour.RevertWithoutData, 0, "");
        expectAnswer(id, 2_000_000, failed(""));
        consumer.configure(ScriptedConsumer.Behaviour.BurnGas, 0, "");
        expectAnswer(id, 2_000_000, abi.encodePacked(IRequests.CallbackOutOfGas.selector));
        consumer.configure(ScriptedConsumer.Behaviour.BurnGasInInnerCall, 0, "");
        expectAnswer(id, 2_000_000, abi.encodePacked(IRequests.CallbackOutOfGas.selector));
        consumer.configure(ScriptedConsumer.Behaviour.Accept, 0, "");
        expectAnswer(id, 2_000_000, "");
    }

    function testTruncatesTheReasonTo256Bytes() public {
        consumer.configure(ScriptedConsumer.Behaviour.RevertBomb, 0, "");
        (, bytes memory output) = target.call(encodeAnswer(id));
        require(bytes4(output) == IRequests.CallbackFailed.selector && output.length == 4 + 64 + 256);
    }

    function testNeedsTheRequestedGas() public {
        expectAnswer(id, 300_000, abi.encodePacked(IRequests.UnderGassed.selector));
    }

    function testLimitsTheCallbackGas() public {
        consumer.request(target, encodeRequest(2_500_000));
        vm.expectRevert(abi.encodeWithSelector(IRequests.CallbackGasTooHigh.selector, 2_500_000));
        consumer.request(target, encodeRequest(2_500_001));
    }

    function testRejectsAConsumerWithoutCode() public {
        vm.prank(STRANGER);
        (, bytes memory request) = target.call(encodeRequest(300_000));
        expectAnswer(bytes32(request), 2_000_000, failed(""));
    }

    /// @param revertData empty if the answer must succeed
    function expectAnswer(bytes32 request, uint256 gasLimit, bytes memory revertData) internal {
        (bool success, bytes memory output) = target.call{gas: gasLimit}(encodeAnswer(request));
        require(success == (revertData.length == 0) && keccak256(output) == keccak256(revertData), "unexpected outcome");
    }

    function failed(bytes memory reason) private pure returns (bytes memory) {
        return abi.encodeWithSelector(IRequests.CallbackFailed.selector, reason);
    }
}
