import type { CodeGroup } from './entry'

/** Errors in writing to a Substrate chain. */
export const substrateWriteCodes: CodeGroup = {
  id: 'substrate-write',
  title: 'Writing to a Substrate chain',
  text: 'A committee’s multisig account approves each update. The chain carries a run at most once, and runs only in order.',
  codes: {
    chain_not_writable: {
      title: 'The chain cannot be written to',
      cause:
        'An admin has not allowed writes, or the runtime lacks multisig, proxy, utility or balances, or has other types of accounts than Polkadot. A runtime upgrade can also add an argument or a transaction extension that this version does not know.',
      remedy: 'Allow writes on the Chains page, or choose another chain. After a runtime upgrade, upgrade Phat Bricks.',
    },
    feed_unsupported: {
      title: 'The chain cannot store a feed',
      cause:
        'A feed is an attribute of an NFT collection, and the chain had neither nfts nor uniques when the deployment’s account was opened.',
      remedy:
        'Send the value with a Substrate call, or write the feed to an Asset Hub. If the chain has such a pallet by now, create a new deployment.',
    },
    account_opening: {
      title: 'The deployment’s account is not open yet',
      cause:
        'The deployment’s account on the Substrate chain is not open yet. Opening it takes three multisig calls, each of which must become final. A run waits for one validity period and ten minutes.',
      remedy: 'The deployment’s page shows what the opening waits for. Usually the relayer needs funds.',
    },
    account_lost: {
      title: 'The account has unknown proxies',
      cause: 'Members sign only while the account’s proxies are their own multisig account and the controller, and nobody else.',
      remedy: 'As the controller, make the multisig account in the message the only other proxy. Runs then continue.',
    },
    operator_key_unknown: {
      title: 'An operator’s public key is not known',
      cause:
        'The multisig account is derived from the public keys of all operators, which the installation learns when their nodes connect.',
      remedy: 'Ask the operator to start its node once, with a version that supports Substrate chains.',
    },
    approval_shortfall: {
      title: 'Too few members approved',
      cause: 'Members did not respond, or refused to sign their extrinsic. The message has their reasons.',
      remedy: 'The request is retried until the report expires. Check the operators’ nodes and their RPC URLs.',
    },
    member_unfunded: {
      title: 'An operator cannot pay its fees',
      cause:
        'The relayer has stopped funding an operator’s account. It does so when the day’s top-ups exceed the fees that the operator paid by the size of four top-ups.',
      remedy: 'Ask the operator to fund the account in the message, or wait a day.',
    },
    extrinsic_failed: {
      title: 'The chain rejected the call',
      cause:
        'A run’s writes to one chain are one atomic batch, so one call that fails undoes them all. The message has the pallet’s error.',
      remedy: 'Fix the cause, for example by funding the deployment’s account. Until the report expires, “Send again” delivers it.',
    },
    proxy_missing: {
      title: 'The deployment’s account is not your proxy',
      cause:
        'The workflow makes a call on behalf of your account, but the deployment is not your account’s proxy. The chain would undo all of the run’s writes, so none is sent.',
      remedy: 'Add the deployment’s account as your proxy, without a delay. Until the report expires, “Send again” then delivers it.',
    },
    xcm_fee_unfunded: {
      title: 'The XCM delivery fee needs funds',
      cause: 'The sending chain charges a delivery fee to the account that sends the message. The relayer does not pay it.',
      remedy: 'Fund the account in the message. Until the report expires, “Send again” then delivers it.',
    },
    proxy_call_failed: {
      title: 'The call for your account failed',
      cause: 'The call failed, or the proxy type does not allow it. The run’s other writes took effect, and the call cannot be sent again.',
      remedy: 'Check the arguments, your account’s balance and the proxy type, and start a new run.',
    },
    delivery_overtaken: {
      title: 'A later run was carried first',
      cause: 'A run that was observed later, or the committee of a later version or epoch, reached the chain before this run.',
      remedy: 'A feed already holds the later value. To make a call that was left out, start a new run.',
    },
    call_not_repeated: {
      title: 'The call was not sent again',
      cause:
        'The chain has already executed this run’s calls, or may have executed them before the installation was restored from a backup.',
      remedy: 'Look the deployment’s account up in a block explorer. If the call is missing, start a new run.',
    },
  },
}
