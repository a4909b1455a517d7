// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.4;

/// @title How the mock router and the mock coordinator call a consumer back. A failed callback reverts, so its request stays open.
abstract contract MockCallbacks {
    uint32 public constant MAX_CALLBACK_GAS = 2_500_000;
    uint256 private constant CALL_COST = 5_000;
    uint256 private constant MAX_REASON_BYTES = 256;

    /// The real lock is in transient storage, which older compilers and EVM versions lack.
    mapping(address => bool) private isInCallback;

    error CallbackGasTooHigh(uint32 max);
    error NotPending();
    error UnderGassed();
    error CallbackOutOfGas();
    error CallbackInProgress();
    error CallbackFailed(bytes reason);

    /// @param capsGas whether the consumer gets only the gas that it requested, instead of all that remains
    function callBack(address consumer, uint256 callbackGas, bool capsGas, bytes memory input) internal {
        if (consumer.code.length == 0) revert CallbackFailed("");
        if (isInCallback[consumer]) revert CallbackInProgress();
        isInCallback[consumer] = true;
        uint256 available = gasleft();
        if (available - available / 64 < callbackGas + CALL_COST) revert UnderGassed();
        uint256 given = capsGas ? callbackGas : available;
        (bool success, bytes memory output) = consumer.call{gas: given}(input);
        if (!success) {
            if (output.length == 0 && available - gasleft() > given - given / 16) revert CallbackOutOfGas();
            bytes memory reason = new bytes(output.length < MAX_REASON_BYTES ? output.length : MAX_REASON_BYTES);
            for (uint256 i = 0; i < reason.length; ++i) reason[i] = output[i];
            revert CallbackFailed(reason);
        }
        isInCallback[consumer] = false;
    }
}
