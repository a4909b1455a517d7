// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.4;

import {AggregatorV3Interface} from "../interfaces/AggregatorV3Interface.sol";
import {MockMovable} from "./MockMovable.sol";

/// @title A second-generation feed for tests only: anyone can set its answer.
contract MockFeed is MockMovable, AggregatorV3Interface {
    struct Round {
        int176 answer;
        uint48 updatedAt;
    }

    uint256 public constant override version = 2;
    uint256 private constant MAX_AHEAD_MS = 10 minutes * 1000;
    uint256 private constant KEPT_ROUNDS = 16;

    uint48 public latestObservedAtMs;
    uint32 public latestRound;
    uint8 public override decimals;
    bool public keepsAll;
    string public override description;
    mapping(uint256 => Round) private rounds;

    event AnswerUpdated(int256 indexed current, uint256 indexed roundId, uint256 updatedAt);

    error OutOfRange();

    /// @param keepsAll_ true for the full history, false for the last 16 rounds
    constructor(uint8 decimals_, string memory description_, bool keepsAll_) {
        decimals = decimals_;
        description = description_;
        keepsAll = keepsAll_;
    }

    /// Mock only: starts a round at the block's time, even if the block already has one.
    function setAnswer(int256 answer) external {
        uint256 nowMs = block.timestamp * 1000;
        startRound(answer, nowMs > latestObservedAtMs ? nowMs : latestObservedAtMs + 1);
    }

    /// Starts a round, unless the value was observed no later than the latest one.
    function write(int256 answer, uint64 observedAtMs) external {
        if (msg.sender != writer) revert OnlyWriter();
        startRound(answer, observedAtMs);
    }

    function latestRoundData() external view override returns (uint80, int256, uint256, uint256, uint80) {
        return getRoundData(latestRound);
    }

    function getRoundData(uint80 id) public view override returns (uint80, int256, uint256, uint256, uint80) {
        Round memory round = storedRound(id);
        return (id, round.answer, round.updatedAt, round.updatedAt, id);
    }

    function latestAnswer() external view returns (int256 answer) {
        return storedRound(latestRound).answer;
    }

    function latestTimestamp() external view returns (uint256 time) {
        return storedRound(latestRound).updatedAt;
    }

    function getAnswer(uint256 id) external view returns (int256 answer) {
        return storedRound(id).answer;
    }

    /// Returns 0 for a round that was never written, and reverts for one that was overwritten.
    function getTimestamp(uint256 id) external view returns (uint256 time) {
        return id == 0 || id > latestRound ? 0 : storedRound(id).updatedAt;
    }

    function startRound(int256 answer, uint256 observedAtMs) private {
        if (answer != int176(answer) || observedAtMs > block.timestamp * 1000 + MAX_AHEAD_MS) revert OutOfRange();
        if (observedAtMs <= latestObservedAtMs) return;
        latestObservedAtMs = uint48(observedAtMs);
        uint256 updatedAt = observedAtMs / 1000 < block.timestamp ? observedAtMs / 1000 : block.timestamp;
        rounds[++latestRound] = Round(int176(answer), uint48(updatedAt));
        emit AnswerUpdated(answer, latestRound, updatedAt);
    }

    function storedRound(uint256 id) private view returns (Round memory) {
        require(id != 0 && id <= latestRound && (keepsAll || latestRound - id < KEPT_ROUNDS), "No data present");
        return rounds[id];
    }
}
