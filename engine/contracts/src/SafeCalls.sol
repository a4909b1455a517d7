// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

interface ISafe {
    function execTransactionFromModule(address to, uint256 value, bytes calldata data, uint8 operation) external returns (bool);
    function execTransactionFromModuleReturnData(address to, uint256 value, bytes calldata data, uint8 operation)
        external
        returns (bool, bytes memory);
    function getStorageAt(uint256 offset, uint256 length) external view returns (bytes memory);
}

/// @title A Safe module that makes a forwarder's calls from the Safe: in order, all or nothing, and within what the Safe has granted.
/// @notice Experimental and unaudited. Enable it only on a dedicated Safe with a small balance.
/// @dev One instance serves a chain. It has no owner, funds, upgrades or delegatecall, and all state is keyed by the Safe that wrote it.
contract SafeCalls {
    /// A permitted call. A zero `selector` permits a plain payment of coins, and only then does a zero `to` mean any recipient.
    /// A non-zero `size` fixes the length of the calldata. Bit i of `pinned` fixes word i of the arguments, and `pinnedHash` is the hash
    /// of those words in order. With `returnsTrue`, any other result is a failure. A token's `transfer` and `approve` ignore it.
    struct Rule {
        address to;
        bytes4 selector;
        uint256 maxValue;
        uint32 size;
        uint32 pinned;
        bytes32 pinnedHash;
        bool returnsTrue;
    }

    /// `rule` is the index of the rule that permits the call. `gas` is its share of the gas, including this module's work for it. A share,
    /// unlike a fixed cap, grows with the gas that a report gets on a chain with other prices.
    struct Call {
        uint256 rule;
        address to;
        uint256 value;
        uint32 gas;
        bytes data;
    }

    /// An item with a non-zero key is carried out once in the life of a job, and skipped after that.
    struct Item {
        bytes32 key;
        Call[] calls;
    }

    /// The record of a key, which is unused while `atS` is zero. `run` and `callsHash` are the first bytes of the run's id and of the hash
    /// of the item's calls. `markDone` leaves `callsHash` zero, and also `run` if no run had used the key.
    struct Done {
        uint40 atS;
        bytes13 run;
        bytes14 callsHash;
    }

    /// `spent` counts from `sinceS`, which advances by whole periods. A zero period never refills.
    struct Allowance {
        uint128 limit;
        uint32 periodS;
        uint128 spent;
        uint40 sinceS;
    }

    struct Job {
        address forwarder;
        uint64 keysUsed;
        bytes32 rulesHash;
        mapping(address asset => Allowance) allowances;
        mapping(bytes32 key => Done) doneBy;
    }

    /// The call in progress: its job, its position for errors, and the gas that belongs to the calls after it.
    struct Cursor {
        address safe;
        bytes32 id;
        uint256 item;
        uint256 call;
        uint256 laterGas;
    }

    address private constant COIN = address(0);
    bytes4 private constant TRANSFER = 0xa9059cbb;
    bytes4 private constant APPROVE = 0x095ea7b3;
    uint8 private constant CALL = 0;
    uint256 private constant FALLBACK_HANDLER_SLOT = uint256(keccak256("fallback_manager.handler.address"));
    /// The most bytes that are copied from the Safe's reply, so that a target cannot exhaust the gas with a large one.
    uint256 private constant MAX_REPLY = 512;
    /// The gas that is withheld from a call, to report its failure.
    uint256 private constant RESERVE = 10_000;

    mapping(address safe => mapping(bytes32 job => Job)) private jobs;

    event Granted(address indexed safe, bytes32 indexed job, address forwarder, Rule[] rules);
    event Revoked(address indexed safe, bytes32 indexed job);
    event Allowed(address indexed safe, bytes32 indexed job, address indexed asset, uint128 limit, uint32 periodS);
    /// `to` received coins or tokens, or an approval for tokens.
    event Spent(address indexed safe, bytes32 indexed job, address indexed asset, address to, uint256 amount);
    event ItemDone(address indexed safe, bytes32 indexed job, bytes32 indexed key, bytes32 run);
    event ItemSkipped(address indexed safe, bytes32 indexed job, bytes32 indexed key, bytes32 run);
    event MarkedDone(address indexed safe, bytes32 indexed job, bytes32 indexed key);

    error IsFallbackHandler();
    error NotGranted();
    error RulesDiffer();
    error Reentered();
    error ZeroRun();
    error EmptyItem(uint256 item);
    error NotAllowed(uint256 item, uint256 call);
    error NoCode(uint256 item, uint256 call);
    error OverAllowance(uint256 item, uint256 call, address asset, uint256 amount, uint256 left);
    error ShortOfFunds(uint256 item, uint256 call, address asset, uint256 amount, uint256 balance);
    error SafeRefused(uint256 item, uint256 call, bytes reason);
    error CallFailed(uint256 item, uint256 call, bytes result);
    error TokenRefused(uint256 item, uint256 call);
    error NotTrue(uint256 item, uint256 call);

    /// A Safe passes unknown calls on to its fallback handler as its own. If that were this module, anyone could grant in the Safe's name.
    modifier fromSafe() {
        bytes32 handler = bytes32(ISafe(msg.sender).getStorageAt(FALLBACK_HANDLER_SLOT, 1));
        if (address(uint160(uint256(handler))) == address(this)) revert IsFallbackHandler();
        _;
    }

    /// Replaces the forwarder and all rules of one of the caller's jobs. Its allowances, spending and keys stay.
    function grant(bytes32 id, address forwarder, Rule[] calldata rules) external fromSafe {
        Job storage job = jobs[msg.sender][id];
        job.forwarder = forwarder;
        job.rulesHash = keccak256(abi.encode(rules));
        emit Granted(msg.sender, id, forwarder, rules);
    }

    /// Pauses a job, including reports that are already signed. Granting the same forwarder and rules again revives those that have not
    /// expired. Its allowances, spending and keys stay.
    function revoke(bytes32 id) external fromSafe {
        delete jobs[msg.sender][id].forwarder;
        emit Revoked(msg.sender, id);
    }

    /// Sets how much of an asset a job may spend in each period. What it has spent in the current period still counts.
    /// Another length of period starts a period now.
    /// @param asset a token, or zero for the chain's coin
    function allow(bytes32 id, address asset, uint128 limit, uint32 periodS) external fromSafe {
        Allowance memory allowance = current(jobs[msg.sender][id].allowances[asset]);
        if (allowance.periodS != periodS) allowance.sinceS = uint40(block.timestamp);
        (allowance.limit, allowance.periodS) = (limit, periodS);
        jobs[msg.sender][id].allowances[asset] = allowance;
        emit Allowed(msg.sender, id, asset, limit, periodS);
    }

    /// Makes a job skip these keys for good, whatever their calls are: for items that were paid by hand, or are to be left out.
    function markDone(bytes32 id, bytes32[] calldata keys) external fromSafe {
        Job storage job = jobs[msg.sender][id];
        for (uint256 i; i < keys.length; ++i) {
            if (job.doneBy[keys[i]].atS == 0) useKey(job, keys[i], 0, 0);
            else delete job.doneBy[keys[i]].callsHash;
            emit MarkedDone(msg.sender, id, keys[i]);
        }
    }

    /// Makes the calls of all items in order, and reverts if any of them fails.
    /// @param run the id that `doneBy` returns for the keys that this call uses up. Its first 13 bytes must not all be zero.
    function execute(address safe, bytes32 id, bytes32 run, Rule[] calldata rules, Item[] calldata items) external {
        Job storage job = jobs[safe][id];
        bytes32 rulesHash = keccak256(abi.encode(rules));
        requireGrant(job, rulesHash);
        if (bytes13(run) == 0) revert ZeroRun();
        setRunning(safe, true);
        uint256 shares;
        for (uint256 i; i < items.length; ++i) {
            shares += sharesOf(items[i], i);
        }
        for (uint256 i; i < items.length; ++i) {
            uint256 gasBefore = gasleft();
            Item calldata item = items[i];
            if (item.key != 0) {
                if (job.doneBy[item.key].atS != 0) {
                    shares -= sharesOf(item, i);
                    emit ItemSkipped(safe, id, item.key, run);
                    continue;
                }
                useKey(job, item.key, bytes13(run), hashOf(item.calls));
                emit ItemDone(safe, id, item.key, run);
            }
            for (uint256 c; c < item.calls.length; ++c) {
                // An earlier call may have made the Safe revoke or replace the grant.
                requireGrant(job, rulesHash);
                Call calldata call = item.calls[c];
                if (call.rule >= rules.length || !permits(rules[call.rule], call, safe)) revert NotAllowed(i, c);
                makeCall(Cursor(safe, id, i, c, gasBefore * (shares - call.gas) / shares), call, rules[call.rule].returnsTrue);
                shares -= call.gas;
                gasBefore = gasleft();
            }
        }
        setRunning(safe, false);
    }

    /// Returns a job's forwarder, which is zero unless it is granted, the hash of its last ABI-encoded rules, and its count of used keys.
    function grantOf(address safe, bytes32 id) external view returns (address forwarder, bytes32 rulesHash, uint64 keysUsed) {
        Job storage job = jobs[safe][id];
        return (job.forwarder, job.rulesHash, job.keysUsed);
    }

    /// Returns a job's allowance for an asset as of this block.
    function allowanceOf(address safe, bytes32 id, address asset) external view returns (Allowance memory) {
        return current(jobs[safe][id].allowances[asset]);
    }

    /// Returns the record of each key.
    function doneBy(address safe, bytes32 id, bytes32[] calldata keys) external view returns (Done[] memory records) {
        Job storage job = jobs[safe][id];
        records = new Done[](keys.length);
        for (uint256 i; i < keys.length; ++i) {
            records[i] = job.doneBy[keys[i]];
        }
    }

    function useKey(Job storage job, bytes32 key, bytes13 run, bytes14 callsHash) private {
        job.doneBy[key] = Done(uint40(block.timestamp), run, callsHash);
        ++job.keysUsed;
    }

    /// The hash leaves out rules and gas, which may change without changing what an item does.
    function hashOf(Call[] calldata calls) private pure returns (bytes14) {
        bytes32 hash;
        for (uint256 c; c < calls.length; ++c) {
            hash = keccak256(abi.encode(hash, calls[c].to, calls[c].value, keccak256(calls[c].data)));
        }
        return bytes14(hash);
    }

    function sharesOf(Item calldata item, uint256 i) private pure returns (uint256 shares) {
        if (item.calls.length == 0) revert EmptyItem(i);
        for (uint256 c; c < item.calls.length; ++c) {
            if (item.calls[c].gas == 0) revert NotAllowed(i, c);
            shares += item.calls[c].gas;
        }
    }

    function requireGrant(Job storage job, bytes32 rulesHash) private view {
        if (msg.sender != job.forwarder) revert NotGranted();
        if (rulesHash != job.rulesHash) revert RulesDiffer();
    }

    /// The reentrancy guard is per Safe. With a global one, an outsider could make any report fail by submitting it from a job of their own.
    function setRunning(address safe, bool isRunning) private {
        uint256 slot = uint160(safe);
        bool wasRunning;
        assembly ("memory-safe") {
            wasRunning := tload(slot)
            tstore(slot, isRunning)
        }
        if (isRunning && wasRunning) revert Reentered();
    }

    /// A call to the Safe could change its owners, and one to this module could widen the grant.
    function permits(Rule calldata rule, Call calldata call, address safe) private view returns (bool) {
        if (call.to == safe || call.to == address(this) || call.to == address(0) || call.value > rule.maxValue) return false;
        if (rule.selector == 0) return call.data.length == 0 && call.value != 0 && (rule.to == address(0) || rule.to == call.to);
        if (call.to != rule.to || call.data.length < 4 || bytes4(call.data) != rule.selector) return false;
        if (rule.size != 0 && call.data.length != rule.size) return false;
        if (isTokenCall(call.data) && !permitsTokenCall(rule, call, safe)) return false;
        if (rule.pinned == 0) return true;
        bytes memory words;
        for (uint256 word; rule.pinned >> word != 0; ++word) {
            if ((rule.pinned >> word) & 1 == 0) continue;
            uint256 start = 4 + 32 * word;
            if (call.data.length < start + 32) return false;
            words = bytes.concat(words, call.data[start:start + 32]);
        }
        return keccak256(words) == rule.pinnedHash;
    }

    /// An approval outlives its period, so approvals to freely chosen spenders would add up beyond the allowance.
    function permitsTokenCall(Rule calldata rule, Call calldata call, address safe) private view returns (bool) {
        if (call.data.length != 68 || bytes12(call.data[4:16]) != 0) return false;
        if (rule.selector == APPROVE) return rule.pinned & 1 == 1;
        address to = address(bytes20(call.data[16:36]));
        return to != address(0) && to != safe && to != address(this) && to != call.to;
    }

    function makeCall(Cursor memory cursor, Call calldata call, bool returnsTrue) private {
        // A function call to an address without code would succeed and do nothing.
        if (call.data.length != 0 && call.to.code.length == 0) revert NoCode(cursor.item, cursor.call);
        if (call.value != 0) {
            spend(cursor, COIN, call.to, call.value);
            if (cursor.safe.balance < call.value) revert ShortOfFunds(cursor.item, cursor.call, COIN, call.value, cursor.safe.balance);
        }
        if (isTokenCall(call.data)) return callToken(cursor, call);
        (bool success, bytes memory result) = callSafe(cursor, call);
        if (!success) revert CallFailed(cursor.item, cursor.call, result);
        if (returnsTrue && !isTrue(result)) revert NotTrue(cursor.item, cursor.call);
    }

    /// Some tokens return nothing, but so does any contract that accepts unknown calls. Such a call counts only if its effect shows.
    function callToken(Cursor memory cursor, Call calldata call) private {
        (address to, uint256 amount) = abi.decode(call.data[4:], (address, uint256));
        spend(cursor, call.to, to, amount);
        bool isTransfer = bytes4(call.data) == TRANSFER;
        bytes memory query = isTransfer
            ? abi.encodeWithSignature("balanceOf(address)", cursor.safe)
            : abi.encodeWithSignature("allowance(address,address)", cursor.safe, to);
        (bool hasBalance, uint256 balance) = isTransfer ? readWord(cursor, call.to, query) : (false, 0);
        (bool success, bytes memory result) = callSafe(cursor, call);
        if (success && isTrue(result)) return;
        if (success && result.length == 0) {
            (bool isRead, uint256 value) = readWord(cursor, call.to, query);
            if (isRead && (isTransfer ? hasBalance && (amount == 0 || value < balance) : value == amount)) return;
        }
        if (hasBalance && balance < amount) revert ShortOfFunds(cursor.item, cursor.call, call.to, amount, balance);
        if (success) revert TokenRefused(cursor.item, cursor.call);
        revert CallFailed(cursor.item, cursor.call, result);
    }

    /// Has the Safe make a call, and returns the start of its result. A payment's result is not requested, because its recipient may be a
    /// stranger.
    function callSafe(Cursor memory cursor, Call calldata call) private returns (bool success, bytes memory result) {
        bool isPayment = call.data.length == 0;
        bytes memory input = abi.encodeWithSelector(
            isPayment ? ISafe.execTransactionFromModule.selector : ISafe.execTransactionFromModuleReturnData.selector,
            call.to,
            call.value,
            call.data,
            CALL
        );
        (bool isAccepted, bytes memory reply) = callBounded(cursor.safe, spareGas(cursor), input);
        if (!isAccepted || reply.length < (isPayment ? 32 : 96)) revert SafeRefused(cursor.item, cursor.call, reply);
        success = isTrue(reply);
        if (isPayment) return (success, "");
        // The reply is `abi.encode(success, result)`, so the result's length is its third word.
        assembly ("memory-safe") {
            result := add(reply, 96)
            let copied := sub(mload(reply), 96)
            if gt(mload(result), copied) { mstore(result, copied) }
        }
    }

    function callBounded(address to, uint256 gasLimit, bytes memory input) private returns (bool success, bytes memory reply) {
        uint256 size;
        assembly ("memory-safe") {
            success := call(gasLimit, to, 0, add(input, 32), mload(input), 0, 0)
            size := returndatasize()
        }
        reply = new bytes(size < MAX_REPLY ? size : MAX_REPLY);
        assembly ("memory-safe") {
            returndatacopy(add(reply, 32), 0, mload(reply))
        }
    }

    /// A failing view may burn all its gas, so it gets only half of what the call has left.
    function readWord(Cursor memory cursor, address to, bytes memory input) private view returns (bool isRead, uint256 word) {
        uint256 gasLimit = spareGas(cursor) / 2;
        assembly ("memory-safe") {
            isRead := staticcall(gasLimit, to, add(input, 32), mload(input), 0, 32)
            isRead := and(isRead, gt(returndatasize(), 31))
            word := mload(0)
        }
    }

    /// What is left of the current call's share. A target that burns it fails its own call, and not a later one.
    function spareGas(Cursor memory cursor) private view returns (uint256) {
        uint256 left = gasleft();
        return left > cursor.laterGas + RESERVE ? left - cursor.laterGas - RESERVE : 0;
    }

    function spend(Cursor memory cursor, address asset, address to, uint256 amount) private {
        Allowance storage stored = jobs[cursor.safe][cursor.id].allowances[asset];
        Allowance memory allowance = current(stored);
        uint256 left = allowance.limit > allowance.spent ? allowance.limit - allowance.spent : 0;
        if (amount > left || allowance.limit == 0) revert OverAllowance(cursor.item, cursor.call, asset, amount, left);
        (stored.spent, stored.sinceS) = (allowance.spent + uint128(amount), allowance.sinceS);
        emit Spent(cursor.safe, cursor.id, asset, to, amount);
    }

    /// Applies a refill that is due. Periods are fixed, so that a regular payment does not drift against them.
    function current(Allowance memory allowance) private view returns (Allowance memory) {
        uint256 elapsedS = block.timestamp - allowance.sinceS;
        if (allowance.periodS != 0 && elapsedS >= allowance.periodS) {
            allowance.sinceS = uint40(block.timestamp - elapsedS % allowance.periodS);
            allowance.spent = 0;
        }
        return allowance;
    }

    function isTrue(bytes memory result) private pure returns (bool) {
        return result.length >= 32 && uint256(bytes32(result)) == 1;
    }

    function isTokenCall(bytes calldata data) private pure returns (bool) {
        return data.length >= 4 && (bytes4(data) == TRANSFER || bytes4(data) == APPROVE);
    }
}
