// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IFeed} from "phat-bricks-contracts/interfaces/IFeed.sol";
import {IFeedGroup} from "phat-bricks-contracts/interfaces/IFeedGroup.sol";
import {MockFeed} from "phat-bricks-contracts/mocks/MockFeed.sol";
import {MockFeedGroup} from "phat-bricks-contracts/mocks/MockFeedGroup.sol";
import {Harness} from "./Harness.sol";
import {ScriptedConsumer} from "./ScriptedConsumer.sol";

abstract contract FeedGroupSuite is Harness {
    IFeedGroup internal group;
    IFeed internal first;
    IFeed internal second;
    uint64 internal immutable NOW_MS = uint64(NOW_S * 1000);

    function createGroup() internal virtual returns (address);
    function createFeed() internal virtual returns (address);

    function setUp() public {
        group = IFeedGroup(createGroup());
        (first, second) = (IFeed(createFeed()), IFeed(createFeed()));
        vm.warp(NOW_S - 2 days);
        first.proposeMove(address(group), address(this));
        second.proposeMove(address(group), address(this));
        vm.warp(NOW_S);
        first.move();
        second.move();
    }

    function testWritesEachAnswerToItsFeed(int176 a, int176 b) public {
        group.write(abi.encodePacked(first, a, second, b), NOW_MS - 1500);
        require(first.latestAnswer() == a && second.latestAnswer() == b);
        require(first.latestTimestamp() == NOW_S - 2 && second.latestTimestamp() == NOW_S - 2);
    }

    function testSkipsAFeedThatRejectsItsValueOrHasNoCode() public {
        address foreign = createFeed();
        bytes memory rejected = abi.encodePacked(foreign, int176(1), STRANGER, int176(2));
        expectError(IFeedGroup.AllRejected.selector);
        group.write(rejected, NOW_MS);
        vm.expectEmit(address(group));
        emit IFeedGroup.Rejected(foreign);
        vm.expectEmit(address(group));
        emit IFeedGroup.Rejected(STRANGER);
        group.write(abi.encodePacked(rejected, first, int176(3)), NOW_MS);
        require(first.latestAnswer() == 3 && IFeed(foreign).latestRound() == 0);
    }

    function testRevertsIfAFeedRunsOutOfGas() public {
        ScriptedConsumer burner = new ScriptedConsumer();
        burner.configure(ScriptedConsumer.Behaviour.BurnGas, 0, "");
        expectError(IFeedGroup.UnderGassed.selector);
        group.write{gas: 1_000_000}(abi.encodePacked(first, int176(1), burner, int176(2)), NOW_MS);
    }

    function testRejectsAStrangerAndMalformedEntries() public {
        expectError(IFeedGroup.Malformed.selector);
        group.write("", NOW_MS);
        expectError(IFeedGroup.Malformed.selector);
        group.write(abi.encodePacked(first, int256(1)), NOW_MS);
        expectError(IFeedGroup.OnlyWriter.selector);
        vm.prank(STRANGER);
        group.write(abi.encodePacked(first, int176(1)), NOW_MS);
        expectError(IFeedGroup.OnlyController.selector);
        vm.prank(STRANGER);
        group.setFrozen(true);
    }

    function testWritesNothingThatWasObservedUntilTheUnfreeze() public {
        bytes memory entry = abi.encodePacked(first, int176(1));
        group.setFrozen(false);
        require(group.unfrozenAtS() == 0);
        vm.expectEmit(address(group));
        emit IFeedGroup.Frozen(true);
        group.setFrozen(true);
        require(group.isFrozen() && group.unfrozenAtS() == 0);
        expectError(IFeedGroup.IsFrozen.selector);
        group.write(entry, NOW_MS);
        group.setFrozen(false);
        require(!group.isFrozen() && group.unfrozenAtS() == NOW_S);
        expectError(IFeedGroup.ObservedBeforeUnfreeze.selector);
        group.write(entry, NOW_MS + 999);
        group.write(entry, NOW_MS + 1000);
        require(first.latestRound() == 1);
    }
}

contract ReleasedFeedGroupTest is FeedGroupSuite {
    function createGroup() internal override returns (address) {
        return createReleased("FEED_GROUP", abi.encode(this, this));
    }

    function createFeed() internal override returns (address) {
        return createReleased("FEED", abi.encode(this, this, 8, "ETH / USD", false));
    }
}

contract MockFeedGroupTest is FeedGroupSuite {
    function createGroup() internal override returns (address) {
        return address(new MockFeedGroup());
    }

    function createFeed() internal override returns (address) {
        return address(new MockFeed(8, "ETH / USD", false));
    }

    function testSetAnswersWritesAnyMockFeedsUnlessFrozen() public {
        MockFeedGroup mock = MockFeedGroup(address(group));
        MockFeed[] memory feeds = new MockFeed[](2);
        int256[] memory answers = new int256[](2);
        (feeds[0], feeds[1], answers[0], answers[1]) = (MockFeed(address(first)), MockFeed(createFeed()), 5, -6);
        mock.setAnswers(feeds, answers);
        require(feeds[0].latestAnswer() == 5 && feeds[1].latestAnswer() == -6);
        expectError(IFeedGroup.Malformed.selector);
        mock.setAnswers(feeds, new int256[](1));
        mock.setFrozen(true);
        expectError(IFeedGroup.IsFrozen.selector);
        mock.setAnswers(feeds, answers);
        mock.setFrozen(false);
        mock.setAnswers(feeds, answers);
        require(feeds[0].latestRound() == 2 && feeds[1].latestRound() == 2);
    }
}
