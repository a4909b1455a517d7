import type { CodeGroup } from '../entry'

/** Errors in writing to a Substrate chain. */
export const substrateWriteCodes: CodeGroup = {
  id: 'substrate-write',
  title: 'Writing to a Substrate chain',
  text: 'A committee’s multisig account approves each update. The chain executes each run at most once, and never out of order.',
  codes: {
    chain_not_writable: {
      title: 'The chain cannot be written to',
      cause:
        'Either no admin has allowed writes to this chain, or its runtime is not supported. The runtime needs the multisig, proxy, utility and balances pallets, and the same account types as Polkadot. A runtime upgrade can also add an argument or a transaction extension that this version of Phat Bricks does not know.',
      remedy: 'Allow writes on the Chains page, or choose another chain. After a runtime upgrade, upgrade Phat Bricks.',
    },
    feed_unsupported: {
      title: 'The chain cannot store a feed',
      cause:
        'On a Substrate chain, a feed is stored as an attribute of an NFT collection. This chain had neither the nfts nor the uniques pallet when the deployment’s account was created.',
      remedy:
        'Send the value with a Substrate call, or write the feed to an Asset Hub. If the chain has since added the nfts or uniques pallet, create a new deployment.',
    },
    account_opening: {
      title: 'The deployment’s account is not open yet',
      cause:
        'The deployment’s account on the Substrate chain is not open yet. Opening it takes three multisig calls, each of which must become final. A run waits for the account for as long as a report is valid, plus ten minutes.',
      remedy: 'The deployment’s page shows what is delaying the account’s creation. Usually the relayer needs funds.',
    },
    account_lost: {
      title: 'The account has unknown proxies',
      cause:
        'The deployment’s Substrate account has unexpected proxies, so the workers refuse to sign. Its only proxies must be the workers’ multisig account and the controller, which is the account that can recover it.',
      remedy:
        'From the controller account, change the proxies so that only two remain: the controller, and the multisig account that the message names. Runs then continue.',
    },
    operator_key_unknown: {
      title: 'An operator’s public key is not known',
      cause:
        'The multisig account is derived from the public keys of all operators, which the installation learns when their nodes connect.',
      remedy: 'Ask the operator to start its node once, with a version that supports Substrate chains.',
    },
    approval_shortfall: {
      title: 'Too few members approved',
      cause:
        'Too few committee members approved the multisig call. The others did not respond, or refused to sign their approval. The message has their reasons.',
      remedy: 'The request is retried until the report expires. Check the operators’ nodes and their RPC URLs.',
    },
    member_unfunded: {
      title: 'An operator cannot pay its fees',
      cause:
        'The relayer has stopped funding an operator’s account. The relayer tops up such an account so that it can pay fees. It stops for the day once the account has received four more top-ups than it has spent on fees.',
      remedy: 'Ask the operator to fund the account in the message, or wait a day.',
    },
    extrinsic_failed: {
      title: 'The chain rejected the call',
      cause:
        'A run’s writes to one chain are one atomic batch, so one call that fails undoes them all. The message has the pallet’s error.',
      remedy:
        'Fix the cause, for example by funding the deployment’s account. Until the report expires, you can retry the writes with “Send again”.',
    },
    proxy_missing: {
      title: 'The deployment’s account is not your proxy',
      cause:
        'The workflow makes a call on behalf of your account, but the deployment is not your account’s proxy. The chain would undo all of the run’s writes, so none is sent.',
      remedy: 'Add the deployment’s account as your proxy, without a delay. Then choose “Send again” before the run’s report expires.',
    },
    xcm_fee_unfunded: {
      title: 'The XCM delivery fee needs funds',
      cause: 'The sending chain charges a delivery fee to the account that sends the message. The relayer does not pay it.',
      remedy: 'Fund the account that the error names. Then choose “Send again” before the run’s report expires.',
    },
    proxy_call_failed: {
      title: 'The call for your account failed',
      cause: 'The call failed, or the proxy type does not allow it. The run’s other writes took effect, and the call cannot be sent again.',
      remedy: 'Check the arguments, your account’s balance and the proxy type, and start a new run.',
    },
    delivery_overtaken: {
      title: 'A later run was carried first',
      cause:
        'A Substrate chain accepts a deployment’s runs only in order. Either a newer run or committee reached the chain first, so this run can no longer be written. Or runs came faster than the chain finalizes them, and this run was dropped from the backlog in favour of a later one.',
      remedy:
        'For a feed, no action is needed, because a later run writes a newer value. If this run should have made a call, start a new run. To avoid a backlog, run the workflow less often. If every call must be made, deploy it with a longer validity.',
    },
    call_not_repeated: {
      title: 'The call was not sent again',
      cause:
        'The chain has already executed this run’s calls, or may have executed them before the installation was restored from a backup. A retry is also not sent once a later run has signed a newer value.',
      remedy: 'Look the receiver or the deployment’s account up in a block explorer. If the call is missing, start a new run.',
    },
  },
}
