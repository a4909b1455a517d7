import { type ClientErrors, COIN, GAS_CAP, GWEI, SENDER } from './client-errors.fixture'

/** The nodes and sequencers of the preset chains. A fork lists only the errors whose wording or numbers differ from Geth’s or reth’s. */
export const PRESET_CHAINS: readonly ClientErrors[] = [
  {
    // op-geth and Base’s reth node pass on their sequencer’s error. A limit on data availability is applied when a block is built, so it
    // delays a transaction without an error (base/base 98a8db8d: crates/execution/rpc/src/error.rs, crates/builder/core/src/execution.rs).
    client: 'op-geth',
    source: 'ethereum-optimism/op-geth 7b56c731: core/txpool/validation.go, eth/api_backend.go',
    errors: [['fee_too_low', -32_000, 'transaction underpriced: gas tip cap 0, minimum needed 1', { minTipWei: 1n }]],
  },
  {
    client: 'proxyd',
    source: 'ethereum-optimism/infra c367a360: proxyd/backend.go',
    errors: [
      ['refused', -32_601, 'rpc method is not whitelisted'],
      ['refused', -32_021, 'request body too large'],
      ['busy', -32_010, 'backend offline'],
      ['busy', -32_011, 'no backend is currently healthy to serve traffic'],
      ['busy', -32_012, 'backend is over capacity'],
      ['busy', -32_015, 'gateway timeout'],
      ['busy', -32_016, 'over rate limit'],
      ['busy', -32_017, 'sender is over rate limit'],
      ['busy', -32_024, 'too many requests'],
      // proxyd returns this both for a policy and for an outage of the service that checks it.
      ['unknown', -32_100, 'transaction rejected'],
    ],
  },
  {
    client: 'Nitro',
    source: 'OffchainLabs/nitro 6dce8d13: execution/gethexec/{sequencer,tx_pre_checker,forwarder}.go, arbos/block_processor.go',
    errors: [
      ['nonce_used', -32_000, `nonce too low: address ${SENDER}, tx: 41 state: 42`],
      ['nonce_gap', -32_000, `nonce too high: address ${SENDER}, tx: 43 state: 42`],
      [
        'fee_too_low',
        -32_000,
        `max fee per gas less than block base fee: address ${SENDER}, maxFeePerGas: 20000000 baseFee: 31540000`,
        { minFeeWei: 31_540_000n },
      ],
      [
        'fee_too_low',
        -32_000,
        'max fee per gas less than block base fee: maxFeePerGas: 20000000 baseFee: 31540000',
        { minFeeWei: 31_540_000n },
      ],
      ['unfunded', -32_000, `insufficient funds for gas * price + value: address ${SENDER} have 0 want 4200000000000`],
      ['gas_too_low', -32_000, 'intrinsic gas too low'],
      ['gas_too_high', -32_000, 'gas limit reached'],
      ['refused', -32_000, 'oversized data'],
      ['refused', -32_000, 'transaction sender is not on the whitelist'],
      ['refused', -32_000, 'publishing transactions not supported by this endpoint'],
      // Only a sequencer with `max-revert-gas-reject` rejects a transaction that reverts.
      ['refused', 3, 'execution reverted: nonce too low'],
      ['busy', -32_000, 'context deadline exceeded'],
      ['busy', -32_000, 'sequencer temporarily not available'],
      ['busy', -32_000, 'sequencer internal error'],
      ['busy', -32_000, 'currently not accepting transactions due to expected surplus being below threshold'],
      ['busy', -32_000, 'failed to publish transaction to any of the forwarding targets'],
    ],
  },
  {
    client: 'bor',
    source: '0xPolygon/bor ab927186: core/txpool/{errors,validation}.go, params/protocol_params.go',
    errors: [
      [
        'fee_too_low',
        -32_000,
        'transaction gas price below minimum: gas tip cap 1000000000, minimum needed 25000000000',
        { minTipWei: 25n * GWEI },
      ],
    ],
  },
  {
    client: 'BSC',
    source: 'bnb-chain/bsc 3cf90434: core/txpool/{errors,validation}.go',
    errors: [
      ['gas_too_high', -32_000, 'transaction gas limit too high (cap: 16777216, tx: 20000000)', GAS_CAP],
      ['refused', -32_000, 'sender or to in black list'],
    ],
  },
  {
    client: 'avalanchego',
    source: `ava-labs/avalanchego 1cf1fc3d: graft/coreth/core/txpool/validation.go, graft/coreth/plugin/evm/config/default_config.go,
      vms/saevm/txgossip/txgossip.go`,
    errors: [
      [
        'fee_too_low',
        -32_000,
        `transaction underpriced: address ${SENDER} have gas fee cap (500000000) < pool minimum fee cap (1000000000)`,
        { minFeeWei: GWEI },
      ],
      ['fee_too_high', -32_000, 'tx fee (120.00 ether) exceeds the configured cap (100.00 ether)', { maxTotalFeeWei: 100n * COIN }],
      ['gas_too_low', -32_000, `intrinsic gas too low: address ${SENDER} tx gas (21000), minimum needed 23176`],
      [
        'gas_too_low',
        -32_000,
        'insufficient gas limit for tx size: tx size 9000 bytes must specify gas limit at least 230000 when the block gas limit is 40000000',
      ],
      ['gas_too_high', -32_000, 'exceeds block gas limit: tx gas (20000000) > current max gas (15000000)', { maxGas: 15_000_000n }],
    ],
  },
  {
    client: 'pallet-revive',
    source: `paritytech/polkadot-sdk 1a2369d3: substrate/client/rpc-api/src/author/error.rs;
      004f8c5c: substrate/frame/revive/rpc/src/client.rs`,
    errors: [
      ['known', 1013, 'Transaction Already Imported'],
      ['nonce_gap', 1021, 'The pool is not accepting future transactions'],
      ['replacement_underpriced', 1014, 'Priority is too low: (4200 vs 4200)'],
      ['busy', 1016, 'Immediately Dropped'],
      // Substrate puts the reason of these errors into their `data`, which pallet-revive’s node drops.
      ['unknown', 1010, 'Invalid Transaction'],
      ['unknown', 1011, 'Unknown Transaction Validity'],
      // The pool bans the hash of a transaction that it has recently removed, whether it was mined or invalid.
      ['unknown', 1012, 'Transaction is temporarily banned'],
    ],
  },
]
