import { type ClientErrors, GAS_CAP, GWEI } from './client-errors.fixture'

/** These errors were recorded from the running nodes. */
export const DEVELOPMENT_NODES: readonly ClientErrors[] = [
  {
    client: 'anvil',
    source: 'anvil 1.7.1; foundry-rs/foundry 2a5df2c4: crates/anvil/src/eth/error/mod.rs',
    errors: [
      ['known', -32_003, 'transaction already imported'],
      ['nonce_used', -32_003, 'nonce too low'],
      ['replacement_underpriced', -32_003, 'replacement transaction underpriced'],
      ['fee_too_low', -32_003, 'max fee per gas less than block base fee'],
      ['unfunded', -32_003, 'Insufficient funds for gas * price + value'],
      ['gas_too_low', -32_000, 'intrinsic gas too low'],
      ['gas_too_high', -32_000, 'intrinsic gas too high -- tx.gas_limit > env.block.gas_limit'],
      ['gas_too_high', -32_000, 'intrinsic gas too high -- tx.gas_limit > env.cfg.tx_gas_limit_cap'],
      [
        'type_unsupported',
        -32_602,
        "EIP-1559 style fee params (maxFeePerGas or maxPriorityFeePerGas) received but they are not supported by the current hardfork.\n\nYou can use them by running anvil with '--hardfork london' or later.",
      ],
      ['refused', -32_003, 'max initcode size exceeded'],
    ],
  },
  {
    client: 'Hardhat',
    source: 'Hardhat 2.29.1; NomicFoundation/edr a81dc285: crates/mem_pool/src/lib.rs, crates/edr_provider/src/error.rs',
    errors: [
      ['known', -32_000, 'Known transaction: 0xe9ae8ead6612452380f02ad5c89afd0f087ae1faddecf98710c0723bbeafb4e5'],
      ['nonce_used', -32_000, 'Transaction nonce too low. Expected nonce to be at least 2 but got 0.'],
      ['nonce_used', -32_000, "Nonce too low. Expected nonce to be 1 but got 0. Note that transactions can't be queued when automining."],
      ['nonce_gap', -32_000, "Nonce too high. Expected nonce to be 1 but got 9. Note that transactions can't be queued when automining."],
      // This minimum holds for one nonce only, so it is not a limit of the node.
      [
        'replacement_underpriced',
        -32_000,
        'Replacement transaction underpriced. A gasPrice/maxFeePerGas of at least 3300000000 is necessary to replace the existing transaction with nonce 2.',
      ],
      [
        'fee_too_low',
        -32_000,
        'Transaction maxFeePerGas (100) is too low for the next block, which has a baseFeePerGas of 765701563',
        { minFeeWei: 765_701_563n },
      ],
      ['fee_too_low', -32_000, 'Transaction gas price is 1000000000, which is below the minimum of 2000000000', { minTipWei: 2n * GWEI }],
      [
        'unfunded',
        -32_000,
        "Sender doesn't have enough funds to send tx. The max upfront cost is: 63000000000000 and the sender's balance is: 0.",
      ],
      ['gas_too_low', -32_000, 'Transaction requires at least 21000 gas but got 20000'],
      ['gas_too_low', -32_000, 'Transaction requires gas floor of 61000 but got limit of 40000'],
      ['gas_too_high', -32_000, 'Transaction gas limit is 20000000 and exceeds transaction gas cap of 16777216', GAS_CAP],
      ['gas_too_high', -32_000, 'Transaction gas limit is 12000000 and exceeds block gas limit of 10000000', { maxGas: 10_000_000n }],
      [
        'type_unsupported',
        -32_602,
        "Trying to send an EIP-1559 transaction but they are not supported by the current hard fork.You can use them by running Hardhat Network with 'hardfork' BERLIN or later.",
      ],
      [
        'refused',
        -32_602,
        "\nTrying to send a deployment transaction whose init code length is 50000. The max length allowed by EIP-3860 is 49152.\n\nEnable the 'allowUnlimitedContractSize' option to allow init codes of any length.",
      ],
      // Hardhat has mined this transaction, and its receiver reverted with the words of another error.
      ['unknown', -32_603, "Error: VM Exception while processing transaction: reverted with reason string 'already known'"],
    ],
  },
]
