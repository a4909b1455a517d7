// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {MockForwarder} from "phat-bricks-contracts/mocks/MockForwarder.sol";
import {PhatReceiver} from "phat-bricks-contracts/PhatReceiver.sol";
import {Receiver} from "../src/Receiver.sol";
import {Harness} from "./Harness.sol";
import {ScriptedConsumer} from "./ScriptedConsumer.sol";

abstract contract ForwarderSuite is Harness {
    MockForwarder internal forwarder;
    Receiver internal receiver;
    ScriptedConsumer internal consumer = new ScriptedConsumer();

    function create() internal virtual returns (address);

    function setUp() public {
        forwarder = MockForwarder(create());
        receiver = new Receiver(address(forwarder));
    }

    function testDeliversWhatTheBrickEncodes() public {
        require(forwarder.forward(address(receiver), 200_000, vm.envBytes("REPORT_CALL")));
        require(receiver.price() == -7 && receiver.observedAtMs() == NOW_S * 1000);
    }

    function testGivesExactlyTheGasLimit() public {
        require(forwarder.forward(address(consumer), 200_000, hex"12345678"));
        require(consumer.gasReceived() > 199_000 && consumer.gasReceived() < 200_000);
        expectError(MockForwarder.UnderGassed.selector);
        forwarder.forward{gas: 200_000}(address(consumer), 200_000, "");
    }

    function testReturnsFalseIfTheReceiverFailsOrHasNoCode() public {
        consumer.configure(ScriptedConsumer.Behaviour.Revert, 0, "");
        require(!forwarder.forward(address(consumer), 200_000, ""));
        consumer.configure(ScriptedConsumer.Behaviour.BurnGas, 0, "");
        require(!forwarder.forward(address(consumer), 200_000, ""));
        require(!forwarder.forward(STRANGER, 200_000, ""));
    }

    function testObeysOnlyItsAnchor() public {
        expectError(MockForwarder.OnlyAnchor.selector);
        vm.prank(STRANGER);
        forwarder.forward(address(consumer), 200_000, "");
    }
}

contract ReleasedForwarderTest is ForwarderSuite {
    function create() internal override returns (address) {
        return createReleased("FORWARDER", "");
    }
}

contract MockForwarderTest is ForwarderSuite {
    function create() internal override returns (address) {
        return address(new MockForwarder());
    }

    function testDeliverUsesItsGasLimit() public {
        forwarder.setDeliveryGas(21_000);
        require(!forwarder.deliver(address(receiver), abi.encode(1), 1) && !forwarder.lastDelivered());
    }

    function testAReceiverAcceptsOnlyItsCurrentForwarder() public {
        vm.expectRevert(reasonOf("not the owner"));
        vm.prank(STRANGER);
        receiver.setForwarder(STRANGER);
        receiver.setForwarder(STRANGER);
        require(!forwarder.deliver(address(receiver), abi.encode(1), 1));
        require(keccak256(forwarder.lastRevertData()) == keccak256(abi.encodeWithSelector(PhatReceiver.NotForwarder.selector, forwarder)));
    }

    function testAReceiverRejectsTheMetadataOfCre() public {
        expectError(PhatReceiver.UnexpectedMetadata.selector);
        vm.prank(address(forwarder));
        receiver.onReport(new bytes(64), abi.encode(1));
    }
}
