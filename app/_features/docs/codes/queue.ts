import type { CodeGroup } from './entry'

/** Errors of a deployment’s queue and its open items. */
export const queueCodes: CodeGroup = {
  id: 'queue',
  title: 'Queue and open items',
  text: 'Messages and chain events wait in their deployment’s queue. Work that is never done is listed for the owner as an open item.',
  codes: {
    queue_full: {
      title: 'The deployment’s queue is full',
      cause:
        'Messages arrive faster than the deployment runs them, or the run at the front of the queue cannot start. The message or action was not stored.',
      remedy: 'Send it again after the time in Retry-After. The deployment’s page shows what the queue is waiting for.',
    },
    queue_delayed: {
      title: 'The queue is delayed',
      cause: 'A message or a chain event has waited for its run for more than five minutes. It is still queued.',
      remedy: 'Open the oldest unfinished run to see what it is waiting for, such as a chain, funds or operators.',
    },
    queue_timeout: {
      title: 'The run has waited too long',
      cause:
        'The run for a message or a chain event could not start for 7 days, after which workers no longer accept it. The deployment’s page lists it as an open item, which the owner must resolve.',
      remedy: 'Fix what the run was waiting for, and ask the sender to send the content again as a new message.',
    },
    calls_held: {
      title: 'The deployment’s calls are on hold',
      cause:
        'The chain shows calls of this deployment that the installation has no record of, or its history cannot be searched after a restore. The next call could repeat one of them. Feeds are still written.',
      remedy: 'Stop any other copy of the installation. Then choose Resume calls on the open item, which first shows the next call.',
    },
    call_repeats: {
      title: 'The call seems to repeat an earlier one',
      cause:
        'The chain shows the same call from before a restore, or from another copy of the installation, so it was not made again. The workflow counts it as made.',
      remedy: 'Check the receiver. If the work is done, dismiss the item. Otherwise, have it submitted as new work.',
    },
    message_late: {
      title: 'The message arrived after a newer one',
      cause:
        'The message arrived after a newer one, and could have overwritten a newer value. A feed normally ignores such a message, and behind Deviation its run is cancelled. The message cannot be ignored if the workflow also adds every message to a total in another feed, or if Deviation filtered the newer message out and this one has other work, such as a call.',
      remedy:
        'If the deployment’s page lists the message as an open item, ask the sender to send the content again as a new message, or dismiss it. To accept late messages, write the feed in a workflow of its own.',
    },
    open_items: {
      title: 'Accepted work was not carried out',
      cause:
        'The run of a message or an event did not succeed, or a signed write was not delivered. Later runs do not redo that work, so the deployment’s page lists it as an open item.',
      remedy: 'Follow the advice beside each open item on the deployment’s page, then choose Sign again or Dismiss.',
    },
    open_items_changed: {
      title: 'The open items have changed',
      cause: 'There are more open items than the list showed when you chose to dismiss them all, so none was dismissed.',
      remedy: 'Read the list again, and then dismiss them.',
    },
    statement_changing: {
      title: 'The payments changed while they were read',
      cause: 'A long statement is read in pages, and payments were made between them each time. The result could have lacked some.',
      remedy: 'Try again once the current run has ended, choose a shorter period, or download the CSV file from the deployment’s page.',
    },
    open_item_unknown: {
      title: 'The item is not open',
      cause: 'The deployment has no open item of that name. It may have been superseded, dismissed or signed again.',
      remedy: 'List the open items with “phat deployments items”.',
    },
    event_pruned: {
      title: 'The event’s state is pruned',
      cause:
        'The workers’ RPC nodes no longer keep the state that an event, a request or a threshold crossing needs. It is an open item, and later events go on.',
      remedy:
        'Add an archive node, or have the deployment’s operators add one. Then choose Retry beside the open item, within 7 days of the event.',
    },
    retry_too_early: {
      title: 'The old report can still be delivered',
      cause:
        'A contract call can be signed again only when a final block shows that its first signed report has expired. Otherwise the call could be executed twice.',
      remedy: 'Try again when a block from after the report’s expiry is final. On Ethereum that takes at least 13 minutes.',
    },
    retry_refused: {
      title: 'The item cannot be retried',
      cause:
        'The item is neither an undelivered call nor an event without a signed report, the event’s state is still missing, or a retry could repeat a call or overwrite newer state. The message gives the reason.',
      remedy:
        'Follow the advice in the error message. If the call is no longer needed, or you have made it in another way, dismiss the item.',
    },
    already_handled: {
      title: 'The trigger was already handled',
      cause:
        'The operators’ nodes have already run this message or event, for example before a restore or a recovery. It is not run twice.',
      remedy:
        'If the run has an open item, check on the chain whether the earlier run’s writes arrived. Then dismiss the item, or retry its chain event.',
    },
    events_dropped: {
      title: 'Chain events were skipped',
      cause:
        'The deployment was resumed without catching up. Or events were still queued when it was closed, its trigger was changed, or a pause outlasted the backfill window.',
      remedy: 'Look up the events on the chain, handle them in another way if they matter, then dismiss the open item.',
    },
    messages_lost: {
      title: 'Queued messages may have been lost',
      cause:
        'The deployment was recovered or restored. Messages that were accepted but had not run were stored only by the former installation.',
      remedy: 'Have senders repeat their messages from the time that the open item names, and then dismiss it.',
    },
    settings_lost: {
      title: 'A recovery has lost the alert channel and gas budgets',
      cause: 'Only the former installation had them. Until they are set again, no alert is sent and gas spending has no limit.',
      remedy: 'Add an alert channel, and have an admin set a budget on each chain. The open item then closes. You can also dismiss it.',
    },
    state_lost: {
      title: 'A recovery has lost the workflow’s state',
      cause:
        'The deployment had changed to operators who had not taken over its state yet. This recovery, or an earlier one, started it from the empty state.',
      remedy:
        'If a backup has the deployment, restore it and recover the deployment there. Otherwise, check what the workflow could repeat, and resume its calls if they are on hold.',
    },
    payday_missed: {
      title: 'A payday had no run',
      cause:
        'The workflow owes a payment at each scheduled time. This one passed during downtime or a pause, and the chain does not show its payment.',
      remedy: 'Choose Pay now on its open item, or dismiss the item if nothing is owed.',
    },
    runs_lost: {
      title: 'A restore may have lost runs',
      cause:
        'The backup lacks later runs, with the values that you entered and the messages that were still to be sent. A run that is repeated may send its messages again.',
      remedy: 'Check what the receivers got since the time that the open item names, repeat only what is missing, and then dismiss it.',
    },
    call_recovered: {
      title: 'A call was recovered from the nodes',
      cause: 'The nodes signed this run before a recovery or a restore, and the chain did not show one of its calls.',
      remedy: 'If the call is still an open item once its report has expired, choose Sign again.',
    },
    state_recovered: {
      title: 'Some calls of lost runs are unknown',
      cause:
        'After a restore or a recovery, the nodes could not list all calls. Too few have answered yet, the calls are older than their last 5,000, or the chain is a Substrate chain.',
      remedy:
        'For the period of the missing runs, compare the messages that your senders sent with what is on the chain. Then dismiss the open item on the deployment’s page.',
    },
  },
}
