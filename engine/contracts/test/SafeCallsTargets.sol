// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

function revertWith(bytes memory data) pure {
    assembly ("memory-safe") {
        revert(add(data, 32), mload(data))
    }
}

/// The part of a Safe that modules use, with one owner who calls it directly.
contract MinimalSafe {
    uint256 private constant HANDLER_SLOT = uint256(keccak256("fallback_manager.handler.address"));
    address private immutable owner;
    mapping(address module => bool) public isModuleEnabled;

    constructor(address owner_) {
        owner = owner_;
    }

    receive() external payable {}

    /// Passes an unknown call on to the fallback handler, as a call from the Safe.
    fallback() external {
        address handler = abi.decode(getStorageAt(HANDLER_SLOT, 1), (address));
        (bool success, bytes memory result) = handler.call(msg.data);
        if (!success) revertWith(result);
    }

    function setFallbackHandler(address handler) external {
        require(msg.sender == address(this), "GS031");
        uint256 slot = HANDLER_SLOT;
        assembly ("memory-safe") {
            sstore(slot, handler)
        }
    }

    function getStorageAt(uint256 offset, uint256 length) public view returns (bytes memory words) {
        for (uint256 i; i < length; ++i) {
            bytes32 word;
            assembly ("memory-safe") {
                word := sload(add(offset, i))
            }
            words = bytes.concat(words, word);
        }
    }

    /// Makes a call from the Safe, as a transaction that its owners have signed would.
    function exec(address to, uint256 value, bytes calldata data) external {
        require(msg.sender == owner, "not the owner");
        (bool success, bytes memory result) = to.call{value: value}(data);
        if (!success) revertWith(result);
    }

    function enableModule(address module) external {
        require(msg.sender == address(this), "GS031");
        require(!isModuleEnabled[module], "GS102");
        isModuleEnabled[module] = true;
    }

    function disableModule(address, address module) external {
        require(msg.sender == address(this), "GS031");
        isModuleEnabled[module] = false;
    }

    function execTransactionFromModule(address to, uint256 value, bytes memory data, uint8 operation) public returns (bool success) {
        require(isModuleEnabled[msg.sender], "GS104");
        require(operation == 0, "only calls");
        assembly ("memory-safe") {
            success := call(gas(), to, value, add(data, 32), mload(data), 0, 0)
        }
    }

    function execTransactionFromModuleReturnData(address to, uint256 value, bytes calldata data, uint8 operation)
        external
        returns (bool success, bytes memory result)
    {
        require(isModuleEnabled[msg.sender], "GS104");
        require(operation == 0, "only calls");
        return to.call{value: value}(data);
    }
}

/// A token that anyone can mint, and whose replies are set by a test.
contract QuirkyToken {
    /// `False` moves nothing and does not revert. `Nothing` moves tokens and returns no data, like USDT. `Ignore` does neither.
    enum Reply {
        True,
        Nothing,
        False,
        Ignore
    }

    uint8 public constant decimals = 6;
    Reply private reply;
    mapping(address => uint256) public balanceOf;
    mapping(address => mapping(address => uint256)) public allowance;

    function setReply(Reply value) external {
        reply = value;
    }

    function mint(address to, uint256 amount) external {
        balanceOf[to] += amount;
    }

    function approve(address spender, uint256 amount) external returns (bool) {
        if (reply < Reply.False) allowance[msg.sender][spender] = amount;
        return answer();
    }

    function transfer(address to, uint256 amount) external returns (bool) {
        if (reply < Reply.False) move(msg.sender, to, amount);
        return answer();
    }

    function transferFrom(address from, address to, uint256 amount) external returns (bool) {
        require(allowance[from][msg.sender] >= amount, "not approved");
        allowance[from][msg.sender] -= amount;
        move(from, to, amount);
        return true;
    }

    function move(address from, address to, uint256 amount) private {
        require(balanceOf[from] >= amount, "balance too low");
        balanceOf[from] -= amount;
        balanceOf[to] += amount;
    }

    function answer() private view returns (bool) {
        if (reply == Reply.True || reply == Reply.False) return reply == Reply.True;
        assembly ("memory-safe") {
            return(0, 0)
        }
    }
}

/// Takes deposits of a token, which need an approval first, and of coins.
contract DepositVault {
    QuirkyToken private immutable token;
    bool private isPaused;
    mapping(address => uint256) public deposited;
    mapping(address => uint256) public staked;

    constructor(QuirkyToken token_) {
        token = token_;
    }

    function setPaused(bool value) external {
        isPaused = value;
    }

    function deposit(uint256 amount, address receiver) external {
        require(!isPaused, "vault is paused");
        token.transferFrom(msg.sender, address(this), amount);
        deposited[receiver] += amount;
    }

    function stake(address receiver) external payable {
        require(!isPaused, "vault is paused");
        staked[receiver] += msg.value;
    }
}

/// A target that misbehaves in any call or payment. `Call` makes a call of its own, and ignores its failure. `Return` and
/// `Revert` reply with `data`.
contract ScriptedRecipient {
    enum Act {
        Accept,
        Refuse,
        Call,
        BurnGas,
        BurnGasAndAccept,
        ReturnBomb,
        Return,
        Revert,
        RecordGas
    }

    Act private act;
    address private target;
    bytes private data;
    /// The revert data of its last call.
    bytes public refusal;
    uint256 public gasSeen;

    function script(Act act_, address target_, bytes calldata data_) external {
        (act, target, data) = (act_, target_, data_);
    }

    receive() external payable {
        perform();
    }

    fallback() external payable {
        perform();
    }

    function perform() private {
        uint256 left = gasleft();
        if (act == Act.RecordGas) gasSeen = left;
        require(act != Act.Refuse, "no coins, please");
        if (act == Act.Call) (, refusal) = target.call(data);
        while (act == Act.BurnGas || (act == Act.BurnGasAndAccept && gasleft() > 1000)) {}
        if (act == Act.Revert) revertWith(data);
        if (act != Act.ReturnBomb && act != Act.Return) return;
        bytes memory result = data;
        uint256 size = act == Act.ReturnBomb ? 200_000 : result.length;
        assembly ("memory-safe") {
            return(add(result, 32), size)
        }
    }
}

/// Makes any call for anyone. As a job's forwarder, it lets a recipient re-enter the module with the forwarder's rights.
contract OpenForwarder {
    function forward(address to, bytes calldata data) external {
        (bool success, bytes memory result) = to.call(data);
        if (!success) revertWith(result);
    }
}
