import { BellOff, CircleAlert } from 'lucide-react'
import { HEALTH_LABELS } from '@/app/_features/health/health-labels'
import { compareHrefOf } from '@/app/_features/runs/cards/compare-href'
import type { DeploymentHealth, DeploymentNotice } from '@/app/_schemas'
import { ButtonLink } from '@/app/_ui/controls/button-link'
import { FixButton } from '../fix-button'
import { applyAlertFix } from '../fixed-terms'
import { deploymentTexts } from '../texts'
import { Notice } from './notice'

const texts = deploymentTexts.notices

/** The first words of an alert’s banner, by its code. */
export const ALERT_HEADLINES: Readonly<Record<string, string>> = {
  unapproved_action: texts.unapprovedLead,
  source_gone: texts.sourceLead,
  sources_apart: texts.apartLead,
  feed_stopped: texts.staleLead,
  write_late: `${HEALTH_LABELS.late.label}.`,
  run_late: `${HEALTH_LABELS.late.label}.`,
  chain_stalled: texts.stalledLead,
  effect_retrying: texts.retryingLead,
  relayer_low: texts.lowLead,
  fork_gas_low: texts.forkLead,
  committee_degraded: texts.committeeLead,
}

/**
 * Shows an alert, and the reason if it could not be sent. With `isShown`, the page has the alert elsewhere, so only that reason is shown.
 */
export function AlertBanner({
  notice: { subject, code, text, remedy, mend, problem },
  lostSources,
  isShown,
  workflowId,
}: {
  notice: DeploymentNotice
  /** The lost sources whose responses the user may compare. */
  lostSources: DeploymentHealth['lostSources']
  isShown: boolean
  /** The workflow to which the suggested fix is applied. */
  workflowId: string | undefined
}) {
  const lost = lostSources?.find(({ node, entry }) =>
    entry === undefined ? subject.startsWith(`${node} `) : subject === `${node} ${entry}`,
  )
  const compareHref = lost && compareHrefOf(lost.runId, lost)
  return (
    <>
      {!isShown && (
        <Notice
          icon={<CircleAlert size={14} />}
          lead={ALERT_HEADLINES[code] ?? (subject === '' ? texts.failingLead : texts.missedLead)}
          action={
            mend && workflowId !== undefined ? (
              <FixButton workflowId={workflowId} title={mend.title} fix={(graph) => applyAlertFix(graph, mend)} />
            ) : (
              compareHref && (
                <ButtonLink size="sm" href={compareHref}>
                  {texts.compare}
                </ButtonLink>
              )
            )
          }
        >
          {text} {remedy}
        </Notice>
      )}
      {problem !== null && (
        <Notice icon={<BellOff size={14} />} lead={texts.unsentLead}>
          {problem}
        </Notice>
      )}
    </>
  )
}
