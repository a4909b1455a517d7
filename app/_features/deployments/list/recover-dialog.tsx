'use client'
import { useState } from 'react'
import { FormDialog } from '@/app/_client/form-dialog'
import { Proposed } from '@/app/_editor/deploy/approvers/proposed'
import { AccountButton, useWallet } from '@/app/_features/wallet'
import type { Recoverable, RecoveryList } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { TimeAgo } from '@/app/_ui/display/time-ago'
import { ToneText } from '@/app/_ui/display/tone-text'
import { toast } from '@/app/_ui/overlays/toast'
import { listLostSettings, listRecoveryNotes } from '@/engine/core'
import { recoverTexts as texts } from './recover-texts'
import { approversOfOffer, useRecovery } from './use-recovery'

/** Finds the wallet’s deployments on the operators’ nodes, and signs them over to this installation. */
export function RecoverDialog({ onClose }: { onClose: () => void }) {
  const { account } = useWallet()
  const [skipped, setSkipped] = useState<readonly string[]>([])
  const { results, mutation, ...recovery } = useRecovery((count) => toast.ok(texts.done(count)))
  const list = recovery.list?.owner === account?.owner ? recovery.list : undefined
  const deployments: Recoverable[] = list?.deployments ?? []
  // A failed transfer may have used up its move number, so it is only offered again by a new search.
  const isOpen = ({ id, problem, proposal }: Recoverable) => !problem && !(id in results) && proposal?.status !== 'pending'
  const chosen = deployments.filter((one) => isOpen(one) && !skipped.includes(one.id))
  const proposes = chosen.filter((one) => approversOfOffer(one) && !one.proposal).length
  const missing = list?.operators.filter(({ problem }) => problem !== null) ?? []
  const recovered = deployments.filter(({ id }) => results[id] === null)

  return (
    <FormDialog
      title={texts.title}
      text={texts.explanation}
      mutation={mutation}
      failed={texts.notListed}
      submit={{
        label: chosen.length > 0 ? texts.recover(chosen.length - proposes, proposes) : list ? texts.findAgain : texts.find,
        disabledReason: account ? undefined : texts.noAccount,
      }}
      secondary={
        <Button variant="ghost" onClick={onClose}>
          {texts.close}
        </Button>
      }
      onSubmit={() => account && mutation.run(account, chosen)}
      onClose={onClose}
    >
      <div>
        <AccountButton />
      </div>
      <p role="status" className="text-ink-2 text-sm">
        {recovered.length > 0 && chosen.length === 0 ? `${texts.done(recovered.length)}.` : helpFor(list)}
      </p>
      {deployments.length > 0 && (
        <ul aria-label={texts.list} className="border-line border-b text-xs">
          {deployments.map((one) => {
            const { id, name, status, lastRunMs } = one
            const problem = results[id] ?? one.problem
            return (
              <li key={id} className="flex flex-wrap justify-between gap-x-4 border-line border-t py-1.5">
                <label className="wrap-anywhere flex items-center gap-2 font-medium">
                  <input
                    type="checkbox"
                    className="size-3.5 shrink-0 accent-accent pointer-coarse:size-5"
                    disabled={mutation.busy || !isOpen(one)}
                    checked={chosen.includes(one)}
                    onChange={({ target }) => setSkipped(target.checked ? skipped.filter((other) => other !== id) : [...skipped, id])}
                  />
                  {name}
                </label>
                {results[id] === null ? (
                  <ToneText tone="ok">{texts.recovered}</ToneText>
                ) : (
                  <span className="text-ink-3">
                    {status === 'paused' && texts.paused}
                    {lastRunMs !== null && (
                      <>
                        {texts.lastRun}
                        <TimeAgo atMs={lastRunMs} />
                      </>
                    )}
                  </span>
                )}
                {!(id in results) && <Approvals offer={one} />}
                {results[id] === null &&
                  listRecoveryNotes(one).map((note) => (
                    <p key={note} className="wrap-anywhere mt-1 basis-full text-warn">
                      {note}
                    </p>
                  ))}
                {problem && (
                  <span role="alert" className="wrap-anywhere basis-full text-warn">
                    {problem.message} {problem.remedy}
                  </span>
                )}
              </li>
            )
          })}
        </ul>
      )}
      {missing.map(({ address, name, problem, remedy }) => (
        <p key={address} className="wrap-anywhere text-ink-3 text-xs">
          {texts.missing(name, problem ?? '', remedy ?? '')}
        </p>
      ))}
      {recovered.length > 0 && <LostSettings recovered={recovered} />}
    </FormDialog>
  )
}

/** Says what a transfer with approvers waits for. */
function Approvals({ offer }: { offer: Recoverable }) {
  const { proposal } = offer
  if (!approversOfOffer(offer)) return null
  return (
    <div className="mt-1 flex min-w-0 basis-full flex-col gap-2 text-ink-2">
      {proposal?.status === 'pending' && <Proposed proposal={proposal} />}
      {!proposal ? texts.needsApprovers : proposal.status === 'pending' ? texts.afterApproval : texts.approved}
    </div>
  )
}

function helpFor(list: RecoveryList | undefined): string {
  if (!list) return texts.findHelp
  if (list.deployments.length > 0) return texts.recoverHelp
  if (list.operators.length === 0) return texts.noOperators
  return list.operators.some(({ problem }) => problem === null) ? texts.nothing : texts.noAnswer
}

/** What the owner must set up again. */
function LostSettings({ recovered }: { recovered: readonly Recoverable[] }) {
  const { heading, items } = listLostSettings(recovered)
  return (
    <section className="rounded-3 bg-warn-soft px-3 py-2 text-xs">
      <h3 className="font-medium text-warn">{heading}</h3>
      <ul className="mt-1 list-disc space-y-0.5 pl-4 text-ink-2">
        {items.map((item) => (
          <li key={item}>{item}</li>
        ))}
      </ul>
    </section>
  )
}
