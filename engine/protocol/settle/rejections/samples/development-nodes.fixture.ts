import type { ClientErrors } from './client-errors.fixture'

export const DEVELOPMENT_NODES: readonly ClientErrors[] = [
  {
    client: 'anvil',
    source: 'foundry-rs/foundry 2a5df2c4: crates/anvil/src/eth/error/mod.rs',
    errors: [['known', -32_003, 'transaction already imported']],
  },
]
