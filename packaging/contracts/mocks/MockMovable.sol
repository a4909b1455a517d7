// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.4;

/// @title The writer and the controller of a mock feed, group or router. Both start as the account that creates the mock.
abstract contract MockMovable {
    struct Move {
        address writer;
        uint40 fromS;
        address controller;
    }

    uint256 public constant MOVE_DELAY_S = 2 days;
    uint256 public constant MOVE_OPEN_S = 7 days;

    address public writer = msg.sender;
    address public controller = msg.sender;
    Move public pendingMove;

    event MoveProposed(address writer, address controller, uint256 fromS);
    event Moved(address writer, address controller);

    error OnlyWriter();
    error OnlyController();
    error NoMove();

    function proposeMove(address writer_, address controller_) external {
        if (msg.sender != controller || controller == address(0)) revert OnlyController();
        pendingMove = Move(writer_, uint40(block.timestamp + MOVE_DELAY_S), controller_);
        emit MoveProposed(writer_, controller_, pendingMove.fromS);
    }

    function move() external {
        Move memory next = pendingMove;
        if (next.fromS == 0 || block.timestamp < next.fromS || block.timestamp > next.fromS + MOVE_OPEN_S) revert NoMove();
        delete pendingMove;
        (writer, controller) = (next.writer, next.controller);
        emit Moved(next.writer, next.controller);
    }
}
