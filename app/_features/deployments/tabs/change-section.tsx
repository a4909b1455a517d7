import type { Deployment } from '@/app/_schemas'
import { ButtonLink } from '@/app/_ui/controls/button-link'
import { FactsSection } from '@/app/_ui/layout/page-body'

const texts = {
  title: 'Change this deployment',
  text: 'An upgrade deploys the workflow’s edits as a new version of this deployment.',
  edit: 'Edit workflow',
  backtest: 'Backtest',
  upgrade: 'Upgrade',
}

/** Links to the editor, its backtest and its deploy sheet, where `upgrade` preselects this deployment among the workflow’s. */
export function ChangeSection({ deployment: { id, status, role, workflow, hook, wokenBy } }: { deployment: Deployment }) {
  if (!workflow || workflow.deleted || role === 'viewer' || status === 'closed') return null
  const editorHref = `/w/${workflow.id}?upgrade=${id}`
  // A history of values does not tell when a message, an event or a request would have arrived.
  const isReplayable = !hook && (!wokenBy || wokenBy.kind === 'state')
  return (
    <FactsSection title={texts.title}>
      <p className="mb-2 text-ink-3 text-xs">{texts.text}</p>
      <div className="flex flex-wrap gap-2">
        <ButtonLink size="sm" href={editorHref}>
          {texts.edit}
        </ButtonLink>
        {isReplayable && (
          <ButtonLink size="sm" href={`${editorHref}&backtest=1`}>
            {texts.backtest}
          </ButtonLink>
        )}
        <ButtonLink size="sm" href={`${editorHref}&deploy=1`}>
          {texts.upgrade}
        </ButtonLink>
      </div>
    </FactsSection>
  )
}
