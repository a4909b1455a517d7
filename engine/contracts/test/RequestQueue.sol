// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

/// @title A consumer with the queue protocol of Phala’s Phat Contract, for tests.
/// @notice As in that protocol, only the caller’s conditions protect the head: it can skip messages, and it can move backwards.
contract RequestQueue {
    error BadAttestor();
    error CondNotMet(bytes key, uint32 expected, uint32 actual);

    bytes private constant HEAD = "q/_head";
    bytes private constant TAIL = "q/_tail";

    mapping(bytes key => bytes value) private store;
    uint256[3][] private replies;
    address public attestor;
    bool public isLocked;

    function setAttestor(address account) external {
        attestor = account;
    }

    /// While the consumer is locked, its callback reverts.
    function setLocked(bool locked) external {
        isLocked = locked;
    }

    function push(bytes[] calldata messages) external {
        uint32 tail = toNumber(store[TAIL]);
        for (uint256 i; i < messages.length; i++) store[keyOf(tail++)] = messages[i];
        store[TAIL] = abi.encode(tail);
    }

    /// Returns the type, the request id and the value of every reply, including repeated ones.
    function allReplies() external view returns (uint256[3][] memory) {
        return replies;
    }

    function queueGetUint(bytes calldata key) external view returns (uint32) {
        return toNumber(store[bytes.concat("q/", key)]);
    }

    function queueGetBytes(bytes calldata key) external view returns (bytes memory) {
        return store[bytes.concat("q/", key)];
    }

    function rollupU256CondEq(
        bytes[] calldata condKeys,
        bytes[] calldata condValues,
        bytes[] calldata updateKeys,
        bytes[] calldata updateValues,
        bytes[] calldata actions
    ) external returns (bool) {
        if (msg.sender != attestor) revert BadAttestor();
        require(condKeys.length == condValues.length && updateKeys.length == updateValues.length, "lengths differ");
        for (uint256 i; i < condKeys.length; i++) checkCondition(condKeys[i], toNumber(condValues[i]));
        for (uint256 i; i < updateKeys.length; i++) store[updateKeys[i]] = updateValues[i];
        for (uint256 i; i < actions.length; i++) perform(actions[i]);
        return true;
    }

    function checkCondition(bytes calldata key, uint32 expected) private view {
        uint32 actual = toNumber(store[key]);
        if (actual != expected) revert CondNotMet(key, expected, actual);
    }

    function perform(bytes calldata action) private {
        if (action[0] == 0x00) {
            require(!isLocked, "consumer is locked");
            require(action.length == 97, "a reply has three words");
            replies.push(abi.decode(action[1:], (uint256[3])));
            return;
        }
        require(action[0] == 0x01, "unknown action");
        uint32 head = toNumber(action[1:]);
        require(head <= toNumber(store[TAIL]), "head is past the tail");
        for (uint32 index = toNumber(store[HEAD]); index < head; index++) delete store[keyOf(index)];
        store[HEAD] = abi.encode(head);
    }

    function keyOf(uint32 index) private pure returns (bytes memory) {
        return bytes.concat("q/", abi.encode(index));
    }

    function toNumber(bytes memory word) private pure returns (uint32) {
        if (word.length == 0) return 0;
        require(word.length == 32, "a number is one word");
        return abi.decode(word, (uint32));
    }
}
