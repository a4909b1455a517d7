import type { CodeGroup } from '../entry'

/** Errors of the bricks whose ports come from a Substrate runtime’s metadata. */
export const substrateEntryCodes: CodeGroup = {
  id: 'substrate-entries',
  title: 'Substrate entries',
  text: 'Substrate bricks take their ports from an entry in the chain’s metadata: a storage entry, constant, runtime API, event or call.',
  codes: {
    entry_not_chosen: {
      title: 'No entry is chosen',
      cause:
        'The Substrate brick has no inputs or outputs until you choose an entry of the chain, such as a storage item, an event or a call.',
      remedy: 'Choose the chain, then a pallet and one of its entries.',
    },
    entry_missing: {
      title: 'The runtime has no such entry',
      cause:
        'The chosen storage item, event or other entry belongs to another chain, or a runtime upgrade removed it. Metadata before version 15 lists no runtime APIs.',
      remedy: 'Check the chain, and choose the entry again.',
    },
    entry_unsupported: {
      title: 'Bricks cannot use this entry',
      cause:
        'The chosen entry uses a type that bricks do not support: a nested call, a bit sequence or a char. The error also occurs if the entry’s type definitions are larger than 48 kB.',
      remedy: 'Choose another entry. For events, use the Substrate event trigger instead of reading System.Events.',
    },
    bad_argument: {
      title: 'An argument does not fit its type',
      cause:
        'An argument’s value is missing or invalid. For example, a number is out of range or has too many decimals, or an address has a wrong checksum.',
      remedy: 'Correct the value that the message names, under “Arguments” or at its input.',
    },
    integer_as_words: {
      title: 'A large integer is read as a list',
      cause:
        'An entry that was chosen before 0.4.0 has each U128, U256 or U512 as a list of 64-bit words. Their sum is wrong from 2⁶⁴ on, which is about 18.4 tokens with 18 decimals.',
      remedy: 'Choose the entry again, and set its decimals under “Amounts”. If it is still a list, it is a real array.',
    },
    balance_unscaled: {
      title: 'A balance has no decimals',
      cause:
        'An integer of 128 bits or more is usually a balance in the token’s smallest unit, so 1 DOT is 10000000000. The chain’s metadata does not say which integers are balances, so the brick cannot scale them automatically.',
      remedy: 'Set the token’s decimals under “Amounts”, or 0 to keep the integer.',
    },
    ratio_unscaled: {
      title: 'A ratio has no decimals',
      cause: 'A fixed-point type is stored as an integer, so a Perbill of 5 % is 50000000.',
      remedy: 'Under “Amounts”, enter the number of decimals that the warning gives, or enter 0 to keep the integer.',
    },
    moved_to_asset_hub: {
      title: 'The entry’s data has moved to Asset Hub',
      cause:
        'Balances, staking and governance of Polkadot, Kusama and Paseo are on their Asset Hubs. The relay chain still has the entries, but reading them gives 0, stale values or no events. No error tells you so.',
      remedy: 'Choose the Asset Hub as the brick’s chain, unless you really want the data that remains on the relay chain.',
    },
    runtime_changed: {
      title: 'A runtime upgrade changed the entry',
      cause:
        'A runtime upgrade removed the entry that the brick uses, or changed its arguments. The upgrade may also have removed a field that the brick uses, or changed its type.',
      remedy: 'Choose the entry again in the brick’s settings, check its wires, and deploy the workflow again.',
    },
    value_undecodable: {
      title: 'A value does not match its type',
      cause: 'The node returned too few or too many bytes, or bytes that the entry’s type does not allow.',
      remedy: 'Try another node of this chain. Directly after a runtime upgrade, wait until its migrations have finished.',
    },
  },
}
