// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IFeed} from "phat-bricks-contracts/interfaces/IFeed.sol";
import {MockFeed} from "phat-bricks-contracts/mocks/MockFeed.sol";
import {Harness} from "./Harness.sol";

abstract contract FeedSuite is Harness {
    IFeed internal feed;
    uint64 internal immutable NOW_MS = uint64(NOW_S * 1000);

    function create(bool keepsAll) internal virtual returns (address);

    function setUp() public {
        vm.warp(NOW_S);
        feed = IFeed(create(false));
    }

    function testHasNoDataBeforeTheFirstWrite() public {
        require(feed.version() == 2 && feed.decimals() == 8 && keccak256(bytes(feed.description())) == keccak256("ETH / USD"));
        require(feed.latestRound() == 0 && feed.getTimestamp(0) == 0 && feed.getTimestamp(1) == 0);
        vm.expectRevert(reasonOf("No data present"));
        feed.latestRoundData();
        vm.expectRevert(reasonOf("No data present"));
        feed.latestAnswer();
        vm.expectRevert(reasonOf("No data present"));
        feed.latestTimestamp();
    }

    function testDatesARoundByItsObservationButNeverAfterTheBlock() public {
        vm.expectEmit(address(feed));
        emit IFeed.AnswerUpdated(-5, 1, NOW_S - 2);
        feed.write(-5, NOW_MS - 1500);
        require(keccak256(read(abi.encodeCall(feed.latestRoundData, ()))) == keccak256(abi.encode(1, -5, NOW_S - 2, NOW_S - 2, 1)));
        feed.write(6, NOW_MS + 600_000);
        require(feed.latestTimestamp() == NOW_S && feed.latestObservedAtMs() == NOW_MS + 600_000);
    }

    function testIgnoresAValueThatIsNotNewer() public {
        feed.write(1, NOW_MS);
        feed.write(2, NOW_MS);
        feed.write(3, NOW_MS - 1);
        require(feed.latestRound() == 1 && feed.latestAnswer() == 1);
    }

    function testRejectsAStrangerAHugeAnswerAndAFutureTime() public {
        expectError(IFeed.OutOfRange.selector);
        feed.write(int256(type(int176).max) + 1, NOW_MS);
        expectError(IFeed.OutOfRange.selector);
        feed.write(1, NOW_MS + 600_001);
        expectError(IFeed.OnlyWriter.selector);
        vm.prank(STRANGER);
        feed.write(1, NOW_MS);
    }

    function testKeepsTheLast16RoundsOrAll(bool keepsAll, uint8 count) public {
        feed = IFeed(create(keepsAll));
        uint80 last = 15 + count % 20;
        for (uint64 id = 1; id <= last; ++id) feed.write(int64(id) * 10, NOW_MS + id);
        for (uint80 id = 0; id <= last + 1; ++id) {
            bool isWritten = id > 0 && id <= last;
            bool isStored = isWritten && (keepsAll || id + 16 > last);
            bytes32 missing = keccak256(reasonOf("No data present"));
            bytes32 round = keccak256(abi.encode(id, id * 10, NOW_S, NOW_S, id));
            require(keccak256(read(abi.encodeCall(feed.getRoundData, id))) == (isStored ? round : missing));
            require(keccak256(read(abi.encodeCall(feed.getAnswer, id))) == (isStored ? keccak256(abi.encode(id * 10)) : missing));
            bytes32 time = keccak256(abi.encode(isWritten ? NOW_S : 0));
            require(keccak256(read(abi.encodeCall(feed.getTimestamp, id))) == (isWritten && !isStored ? missing : time));
        }
    }

    function testMovesOnlyBetweenTwoAndNineDaysAfterTheProposal() public {
        expectError(IFeed.OnlyController.selector);
        vm.prank(STRANGER);
        feed.proposeMove(STRANGER, STRANGER);
        vm.expectEmit(address(feed));
        emit IFeed.MoveProposed(STRANGER, address(0), NOW_S + 2 days);
        feed.proposeMove(STRANGER, address(0));
        vm.warp(NOW_S + 2 days - 1);
        expectError(IFeed.NoMove.selector);
        feed.move();
        vm.warp(NOW_S + 9 days + 1);
        expectError(IFeed.NoMove.selector);
        feed.move();
        vm.warp(NOW_S + 9 days);
        feed.move();
        require(feed.writer() == STRANGER && feed.controller() == address(0));
    }

    /// Returns the result or the revert data.
    function read(bytes memory data) private view returns (bytes memory output) {
        (, output) = address(feed).staticcall(data);
    }
}

contract ReleasedFeedTest is FeedSuite {
    function create(bool keepsAll) internal override returns (address) {
        return createReleased("FEED", abi.encode(this, this, 8, "ETH / USD", keepsAll));
    }
}

contract MockFeedTest is FeedSuite {
    function create(bool keepsAll) internal override returns (address) {
        return address(new MockFeed(8, "ETH / USD", keepsAll));
    }

    function testSetAnswerStartsSeveralRoundsInOneBlock() public {
        MockFeed(address(feed)).setAnswer(1);
        MockFeed(address(feed)).setAnswer(2);
        require(feed.latestRound() == 2 && feed.latestAnswer() == 2 && feed.latestTimestamp() == NOW_S);
    }
}
