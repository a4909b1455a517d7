// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IRequests} from "phat-bricks-contracts/interfaces/IRequests.sol";
import {MockRequests} from "phat-bricks-contracts/mocks/MockRequests.sol";
import {CallbackSuite, ScriptedConsumer} from "./CallbackSuite.sol";

abstract contract RequestsSuite is CallbackSuite {
    function encodeRequest(uint32 callbackGas) internal pure override returns (bytes memory) {
        return abi.encodeCall(IRequests.sendRequest, (7, "data", 1, callbackGas, 0));
    }

    function encodeAnswer(bytes32 request) internal pure override returns (bytes memory) {
        return abi.encodeCall(IRequests.answer, (request, "response", ""));
    }

    function testDerivesTheIdFromTheRequest() public {
        bytes32 next = keccak256(abi.encode(block.chainid, target, consumer, 1, 5, bytes("data")));
        vm.expectEmit(target);
        emit IRequests.Requested(next, address(consumer), 5, "data");
        require(consumer.request(target, encodeRequest(5)) == next);
        (address requester, uint32 callbackGas) = IRequests(target).pending(next);
        require(requester == address(consumer) && callbackGas == 5);
    }

    function testPassesAnErrorOfTheWriterToTheConsumer() public {
        expectError(IRequests.OnlyWriter.selector);
        vm.prank(STRANGER);
        IRequests(target).answer(id, "", "failed");
        vm.expectEmit(target);
        emit IRequests.Answered(id, true);
        IRequests(target).answer(id, "", "failed");
        require(consumer.lastCallHash() == keccak256(abi.encodeWithSignature("handleOracleFulfillment(bytes32,bytes,bytes)", id, "", "failed")));
    }

    function testLimitsTheSizeOfARequest() public {
        IRequests(target).sendRequest(0, new bytes(65_536), 0, 0, 0);
        vm.expectRevert(abi.encodeWithSelector(IRequests.RequestTooLarge.selector, 65_536));
        IRequests(target).sendRequest(0, new bytes(65_537), 0, 0, 0);
    }
}

contract ReleasedRequestsTest is RequestsSuite {
    function create() internal override returns (address) {
        return createReleased("REQUESTS", abi.encode(this, this));
    }
}

contract MockRequestsTest is RequestsSuite {
    function create() internal override returns (address) {
        return address(new MockRequests());
    }

    function testFulfillGivesOnlyTheRequestedGas() public {
        MockRequests router = MockRequests(target);
        consumer.configure(ScriptedConsumer.Behaviour.Accept, 300_000, "");
        expectError(IRequests.CallbackOutOfGas.selector);
        router.fulfill(id, "response", "");
        consumer.configure(ScriptedConsumer.Behaviour.Accept, 200_000, "");
        router.fulfill(router.lastRequestId(), "response", "");
        require(consumer.calls() == 1);
    }
}
