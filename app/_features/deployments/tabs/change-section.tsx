import type { Deployment } from '@/app/_schemas'
import { ButtonLink } from '@/app/_ui/controls/button-link'
import { FactsSection } from '@/app/_ui/layout/page-body'
import { editorHrefOf } from '../editor-href'

const texts = {
  title: 'Change this deployment',
  text: 'An upgrade deploys the workflow’s edits as a new version of this deployment.',
  backtest: 'Backtest',
  upgrade: 'Upgrade',
}

/** Links to the editor’s backtest and deploy sheet. */
export function ChangeSection({ deployment }: { deployment: Deployment }) {
  const editorHref = editorHrefOf(deployment)
  if (editorHref === undefined) return null
  return (
    <FactsSection title={texts.title}>
      <p className="mb-2 text-ink-3 text-xs">{texts.text}</p>
      <div className="flex flex-wrap gap-2">
        {deployment.canBacktest && (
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
