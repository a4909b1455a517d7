import type { CodeGroup } from './entry'

/** Errors in sending a report to a chain. */
export const settlementCodes: CodeGroup = {
  id: 'settlement',
  title: 'Transactions and gas',
  text: 'The engine retries sending a signed report to the chain until the report expires. A report is never written twice.',
  codes: {
    simulation_reverted: {
      title: 'Transaction simulation reverted',
      cause: 'The transaction reverted when it was simulated, so it was not sent.',
      remedy: 'Read the revert reason in the message. The transaction is retried until the report expires.',
    },
    delivery_reverted: {
      title: 'The call to your contract reverted',
      cause:
        'The message has the contract’s reason string, panic or custom error. A revert without a reason usually means that the contract lacks the function. If a simulation showed the revert, no transaction was sent.',
      remedy:
        'Fix the contract’s state or permissions: it must accept calls from the deployment’s forwarder. Until the report expires, “Send again” on the run’s page delivers it.',
    },
    delivery_out_of_gas: {
      title: 'The call ran out of gas',
      cause:
        'Your contract needs more gas than the call provides. A call gets the brick’s gas limit times the chain’s “Gas multiplier”. On the newer (second-generation) contracts, the multiplier is fixed when the owner signs the deployment. The error also occurs if the call’s gas is more than a transaction can hold. In that case, lower the gas limit or the multiplier.',
      remedy:
        'Raise “Gas limit” in Contract write, or ask an admin to raise “Gas multiplier”. On the newer (second-generation) contracts, either change takes effect only after you deploy a new version. A report’s gas limit is signed, so the change applies only to new runs. If the failed call was mined on the newer contracts, “Send again” retries it with more gas.',
    },
    feed_move_pending: {
      title: 'The feed’s move is pending',
      cause:
        'The account that controls the feed has proposed moving it to this deployment, but nobody has completed the move. No transaction was sent.',
      remedy: 'Complete the move in the period that the message names, which starts two days after the proposal. Any account can do that.',
    },
    feed_not_written: {
      title: 'A feed of a group was not written',
      cause:
        'The group’s report was delivered, but one of its feeds does not hold the value. Someone may have submitted the report before that feed was created or moved to the group, or the run was repeated after a restore.',
      remedy:
        'The next run can write the feed. If the value came from a message, check the feed, and send the message again if it is still needed.',
    },
    safe_not_granted: {
      title: 'The Safe does not permit these calls',
      cause:
        'The Safe module is missing or not enabled, or the job is not granted to this deployment with the rules of the run’s version. A freeze, a move and a new version with other calls all have this effect.',
      remedy: 'Download the setup file from the deployment’s page, and execute it in the Safe’s Transaction Builder.',
    },
    safe_over_allowance: {
      title: 'A payment exceeds the allowance',
      cause: 'The run’s payments add up to more than is left in the current period, so none of them was made.',
      remedy: 'Check the amounts. Wait until the allowance refills, or raise it in the brick and execute the new setup file.',
    },
    safe_short_of_funds: {
      title: 'The Safe cannot cover a payment',
      cause: 'The Safe holds less than its unpaid payments add up to. The deployment’s page shows what is missing.',
      remedy: 'Send the missing amount to the Safe. Then choose Retry on the deployment’s page, or Send again on the run’s.',
    },
    safe_call_failed: {
      title: 'A call from the Safe failed',
      cause: 'A target reverted, a recipient refused coins, or a token returned false. All other calls of the run were undone.',
      remedy:
        'The message names the item and the call. Fix the cause, or filter the item out with List. To pay an item by hand, first have the Safe call markDone for it. Once that is final, pay only if doneBy shows a run of zero.',
    },
    safe_items_differ: {
      title: 'An item was not paid as listed',
      cause:
        'Its id had been used with another recipient, amount or argument, and an id is paid only once. After a restore, a repeated run may also list items that its delivered report did not have.',
      remedy: 'Find the earlier payment under Payments on the deployment’s page, and list anything that is still owed under a new id.',
    },
    group_frozen: {
      title: 'The feed group is frozen',
      cause:
        'The group’s controller has frozen it, so none of its feeds is written. After it is unfrozen, the group still refuses values that were observed until then.',
      remedy:
        'Find out why the controller froze the group. The deployment’s page prepares the transaction that unfreezes it, and the next run then writes new values.',
    },
    feed_moved: {
      title: 'The feed has another writer',
      cause:
        'The feed was moved to another deployment, or has not been moved to this one. A feed accepts writes from only one deployment at a time.',
      remedy:
        'Close this deployment if another deployment has taken over the feed. Otherwise ask the account that controls the feed to propose a move to this deployment.',
    },
    feed_history_missing: {
      title: 'The feed’s history cannot be searched',
      cause:
        'The run was triggered before the installation was restored from a backup, so it may already have written to its feed. No RPC node could search the feed’s past events to check, so nothing was sent.',
      remedy: 'No action is needed for later triggers. For this run, add an RPC node that keeps older events, and choose “Send again”.',
    },
    set_expired: {
      title: 'The report’s committee has been replaced',
      cause:
        'The committee that signed this report has been replaced. The chain accepts an old committee’s signatures only for as long as a report is valid. That time ran out before the report was delivered, so no transaction was sent.',
      remedy: 'Start a new run, which the current committee signs. “Send again” cannot deliver this report.',
    },
    receiver_missing: {
      title: 'No contract at the target address',
      cause: 'The target address has no code on this chain, so nothing can accept the call.',
      remedy:
        'Check the address and the chain in the deployment’s targets, or deploy the contract and choose “Send again” on the run’s page.',
    },
    delivery_waiting: {
      title: 'The delivery is waiting for a block',
      cause:
        'The call would revert now, but might succeed in a later block. Either an earlier transaction of the deployment is still pending, or the newest block is older than the report.',
      remedy: 'No action is needed. The call is simulated again, and is then sent or fails with its reason.',
    },
    costs_assumed: {
      title: 'The chain’s prices could not be measured',
      cause: 'The RPC node was slow, or refused to estimate the gas of creating a contract. The estimate assumes the usual prices instead.',
      remedy: 'Try again in a minute. If the warning stays, add another RPC node, or check the fees of the first runs.',
    },
    relayer_low: {
      title: 'Low relayer balance',
      cause: 'The relayer, which pays for gas, is almost out of funds.',
      remedy: 'Send funds to the relayer before it runs out. The deployment’s page shows its address.',
    },
    account_not_open: {
      title: 'The deployment’s account cannot be opened',
      cause:
        'Before its first write to a Substrate chain, a deployment needs an account there. One of the transactions that create this account keeps failing.',
      remedy:
        'The alert gives the reason. Check the relayer’s balance on that chain. Also check that enough nodes of the deployment’s first operators are running to sign.',
    },
    relayer_empty: {
      title: 'The relayer has insufficient funds',
      cause: 'The relayer, which is the account that pays for gas, cannot afford this transaction.',
      remedy: 'Send funds to the address in the message. The transaction is then sent automatically.',
    },
    relayer_former: {
      title: 'A previous relayer’s transaction is stuck',
      cause:
        'The relayer account, which pays for gas, was replaced while an underpriced transaction was pending. Only the account that signed it can raise its fee.',
      remedy: 'Wait until gas is cheaper, or run the engine with the previous account until the transaction is mined.',
    },
    signer_unreachable: {
      title: 'The remote signer is unreachable',
      cause: 'The service in PHAT_RELAYER_SIGNER, which holds the relayer’s key, did not respond.',
      remedy: 'Start the signer, or correct its URL. Waiting reports are then sent automatically, unless they have expired.',
    },
    signer_refused: {
      title: 'The remote signer rejected the transaction',
      cause: 'The signer does not have the relayer’s key, the key is locked, or a policy forbids this transaction.',
      remedy: 'Read the signer’s reason in the message. PHAT_RELAYER_ADDRESS must be one of its accounts.',
    },
    signer_wrong: {
      title: 'The remote signer returned a wrong signature',
      cause: 'The response is not the relayer’s signature of the requested transaction, so nothing was sent.',
      remedy: 'Check that the signer serves this chain and account, and does not modify transactions.',
    },
    withdrawal_short: {
      title: 'Insufficient funds for the withdrawal',
      cause: 'The balance does not cover the amount, its gas and the possible cost of pending transactions.',
      remedy: 'Withdraw the amount that the message names, or “all”.',
    },
    withdrawal_behind: {
      title: 'Pending transactions block the withdrawal',
      cause:
        'The account has other transactions that must be mined first, or it is so busy that no nonce could be reserved for the withdrawal. Nothing was sent.',
      remedy: 'Try again later. To withdraw everything from a busy relayer, first pause the deployments that write to its chain.',
    },
    withdrawal_unsure: {
      title: 'The withdrawal’s status is unknown',
      cause: 'The withdrawal was signed, but the database did not confirm that it was stored. It may still be sent.',
      remedy: 'Check the chain’s page, and withdraw again only if the transaction is not listed there.',
    },
    withdrawal_cancelled: {
      title: 'The withdrawal was cancelled',
      cause:
        'An admin cancelled the transaction, or the engine cancelled it because it was blocking later transactions. Only gas was paid.',
      remedy: 'The chain’s page shows the reason. Withdraw again once that problem is solved.',
    },
    withdrawal_refused: {
      title: 'The recipient rejects the transfer',
      cause: 'The address is a contract that reverts when it receives the chain’s native currency.',
      remedy: 'Withdraw to another address.',
    },
    relayer_unfunded: {
      title: 'The relayer cannot pay for gas',
      cause: 'The relayer’s balance is too low for the next write, or the RPC node has rejected a transaction for that reason.',
      remedy: 'Send funds to the relayer’s address, which is in the message.',
    },
    fee_above_cap: {
      title: 'The gas price is above the cap',
      cause: 'The chain’s current fee is higher than “Max gas price” in its settings.',
      remedy: 'Wait until gas is cheaper, or raise “Max gas price”.',
    },
    fee_too_low: {
      title: 'Transaction underpriced',
      cause: 'The RPC node does not accept the transaction at the offered fee.',
      remedy:
        'The transaction is automatically signed again, with the minimum fee that the RPC node asks for. If the error continues, raise “Minimum tip” or “Max gas price” in the chain’s settings.',
    },
    fee_above_node_cap: {
      title: 'The fee is above the RPC node’s cap',
      cause:
        'The RPC node rejects a transaction whose gas limit times its max fee exceeds a cap. The default cap is one native coin, such as 1 ETH. This transaction exceeds the cap even at the current gas price.',
      remedy: 'Wait until gas is cheaper, or add an RPC node with a higher cap. Geth and its forks set it with --rpc.txfeecap.',
    },
    deployment_held_back: {
      title: 'The deployment’s transactions are held back',
      cause:
        'The chain rejected or did not mine a transaction of this deployment, which blocked later ones and was cancelled. The engine now tries one of its transactions every 30 seconds, until one is mined.',
      remedy: 'Read the cause in the message. If it persists, ask an admin to add another RPC node.',
    },
    fee_kind_unsupported: {
      title: 'The chain has no base fee (EIP-1559)',
      cause: 'The chain’s settings specify a fee type that this chain does not support.',
      remedy: 'Set the chain’s fee kind to legacy.',
    },
    call_differs: {
      title: 'Another call has used the run’s id',
      cause:
        'The chain accepts each of a run’s calls once, and had accepted one with other values. The run was repeated after a restore, or by a second copy of the installation. The workflow’s state counts this call as made.',
      remedy:
        'Look the other call up in a block explorer. If this work is still owed, choose Sign again on the open item and declare the call unpaid. Otherwise dismiss the item.',
    },
    call_unverified: {
      title: 'The delivered call cannot be compared',
      cause:
        'Another transaction has delivered a call under this run’s id, and its values cannot be read. The RPC nodes lack that history, or the call went through another contract.',
      remedy:
        'Look the receiver up in a block explorer. If it has received this call, dismiss the open item. Otherwise choose Sign again and declare the call unpaid.',
    },
    run_id_reused: {
      title: 'A lost run has made the same call',
      cause:
        'A manual run takes its id from its action’s nonce. A run that a restore or a failover has lost had this nonce and the same values, so the chain ignored this call.',
      remedy:
        'If the same action was submitted again, dismiss the open item. Otherwise start a new run, and let your client read the owner’s next nonce instead of counting.',
    },
    nonce_taken: {
      title: 'Nonce already used',
      cause: 'Another transaction from the relayer was mined with the same nonce.',
      remedy: 'Do not use the relayer’s key anywhere else. Only the engine may send transactions with it.',
    },
    transaction_refused: {
      title: 'The RPC node rejected the transaction',
      cause:
        'No RPC node accepted the transaction, and the engine could not solve the problem by adjusting the fee or the gas limit. The message quotes one node’s error.',
      remedy:
        'The transaction is retried automatically, and cancelled if it blocks others. The message has a remedy if the error is a known one.',
    },
    not_mined_yet: {
      title: 'Transaction pending',
      cause: 'The transaction was sent, but has not been included in a block yet.',
      remedy: 'No action is needed, because it is checked again automatically. If it stays pending for long, check the chain and its fees.',
    },
  },
}
