import { type ClientErrors, COIN, GWEI } from './client-errors.fixture'

/** Errors that users of public chains have reported, with their own numbers. */
export const BUG_REPORTS: readonly ClientErrors[] = [
  {
    client: 'Polygon node',
    source: 'https://github.com/safe-global/safe-react-apps/issues/691',
    errors: [['fee_too_high', -32_000, 'tx fee (2.50 ether) exceeds the configured cap (1.00 ether)', { maxTotalFeeWei: COIN }]],
  },
  {
    // The report quotes only the text. The code is Geth’s default.
    client: 'Polygon Amoy node',
    source: 'https://github.com/smartcontractkit/chainlink/pull/14178',
    errors: [
      ['fee_too_low', -32_000, 'transaction underpriced: tip needed 25000000000, tip permitted 2000000000', { minTipWei: 25n * GWEI }],
    ],
  },
  {
    client: 'op-geth',
    source: 'https://github.com/ethereum-optimism/optimism/issues/8819',
    errors: [['fee_too_high', -32_000, 'tx fee (1.63 ether) exceeds the configured cap (1.00 ether)', { maxTotalFeeWei: COIN }]],
  },
  {
    client: 'Base node',
    source: 'https://github.com/base/node/issues/368',
    errors: [
      ['busy', -32_000, '429 Too Many Requests: {"jsonrpc":"2.0","error":{"code":-32016,"message":"over rate limit"},"id":2239375}\n'],
    ],
  },
  {
    client: 'Nethermind (older)',
    source: 'https://github.com/RequestNetwork/requestNetwork/issues/1075',
    errors: [
      ['fee_too_low', -32_010, 'FeeTooLow, EffectivePriorityFeePerGas too low 882298153 < 1000000000, BaseFee: 7', { minTipWei: GWEI }],
    ],
  },
  {
    client: 'Nethermind (older)',
    source: 'https://github.com/NethermindEth/nethermind/issues/4829',
    errors: [['unfunded', -32_010, 'InsufficientFunds, Account balance: 3020000000000000000, cumulative cost: 5809177184380485770']],
  },
  {
    client: 'Erigon',
    source: 'https://github.com/okx/xlayer-erigon/issues/180',
    errors: [['replacement_underpriced', -32_000, 'RPC error response: INTERNAL_ERROR: could not replace existing tx']],
  },
  {
    client: 'Infura',
    source: 'https://github.com/blockscout/blockscout/issues/7339',
    errors: [['busy', -32_005, 'daily request count exceeded, request rate limited']],
  },
  {
    client: 'QuickNode',
    source: 'https://github.com/foundry-rs/foundry/issues/4894, as quoted in public source code',
    errors: [['busy', -32_007, '100/second request limit reached - reduce calls per second or upgrade your account at quicknode.com']],
  },
  {
    client: 'Alchemy',
    source: 'https://github.com/conduitxyz/node/issues/36',
    errors: [
      [
        'busy',
        429,
        'Your app has exceeded its compute units per second capacity. If you have retries enabled, you can safely ignore this message. If not, check out https://docs.alchemy.com/reference/throughput',
      ],
    ],
  },
  {
    client: 'Alchemy',
    source: 'https://github.com/a16z/zkdocs/issues/9',
    errors: [
      [
        'busy',
        -32_000,
        'Monthly capacity limit exceeded. Visit https://dashboard.alchemyapi.io/settings/billing to upgrade your scaling policy for continued service.',
      ],
    ],
  },
]
