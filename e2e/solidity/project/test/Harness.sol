// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

interface Vm {
    function envBytes(string calldata name) external view returns (bytes memory);
    function envUint(string calldata name) external view returns (uint256);
    function expectEmit(address emitter) external;
    function expectRevert(bytes calldata data) external;
    function prank(address sender) external;
    function warp(uint256 time) external;
}

/// A suite is an abstract contract with two heirs: one creates the mock, and the other the released bytecode.
abstract contract Harness {
    Vm internal constant vm = Vm(0x7109709ECfa91a80626fF3989D68f67F5b1DD12D);
    address internal constant STRANGER = address(0xbeef);
    uint256 internal immutable NOW_S = vm.envUint("NOW_S");

    /// @param name the environment variable that holds the bytecode
    function createReleased(string memory name, bytes memory arguments) internal returns (address created) {
        bytes memory code = bytes.concat(vm.envBytes(name), arguments);
        assembly {
            created := create(0, add(code, 32), mload(code))
        }
        require(created != address(0), name);
    }

    function expectError(bytes4 selector) internal {
        vm.expectRevert(abi.encodePacked(selector));
    }

    function reasonOf(string memory text) internal pure returns (bytes memory) {
        return abi.encodeWithSignature("Error(string)", text);
    }
}
