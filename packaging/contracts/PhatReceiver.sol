// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.4;

import {IPhatReceiver} from "./interfaces/IPhatReceiver.sol";

/// @title A base for contracts that a Contract write brick calls with `onReport`. It accepts only one deployment's forwarder.
abstract contract PhatReceiver is IPhatReceiver {
    struct Metadata {
        bytes32 deployment;
        bytes32 bundle;
        bytes32 run;
        /// The time of the committee's observation, in Unix milliseconds.
        uint64 observedAtMs;
    }

    /// The only caller that is accepted. While it is zero, every report is rejected.
    address public forwarder;

    event ForwarderSet(address forwarder);

    error NotForwarder(address caller);
    /// The brick sends another kind of metadata, such as Chainlink CRE's. Set its "Calls" to onReport.
    error UnexpectedMetadata();

    /// Also use this on any other function that a Contract write brick calls.
    modifier onlyForwarder() {
        if (msg.sender != forwarder) revert NotForwarder(msg.sender);
        _;
    }

    constructor(address forwarder_) {
        forwarder = forwarder_;
        emit ForwarderSet(forwarder_);
    }

    function onReport(bytes calldata metadata, bytes calldata report) external override onlyForwarder {
        if (metadata.length != 128) revert UnexpectedMetadata();
        _onReport(abi.decode(metadata, (Metadata)), report);
    }

    /// Switches to another deployment, for example after the committee's keys are lost.
    function setForwarder(address forwarder_) external {
        _authorizeSetForwarder();
        forwarder = forwarder_;
        emit ForwarderSet(forwarder_);
    }

    /// Handles a report. Reports of different runs may arrive out of order, so compare `metadata.observedAtMs` if only the latest counts.
    /// @param report the `abi.encode` of the values that the brick lists
    function _onReport(Metadata memory metadata, bytes calldata report) internal virtual;

    /// Must revert unless `msg.sender` may change the forwarder. Whoever passes this check can forge reports.
    function _authorizeSetForwarder() internal virtual;
}
