import { EditList } from '@/app/_editor/deploy/sections/edit-list'
import { Folded } from '@/app/_editor/deploy/sections/folded'
import { ToneText } from '@/app/_ui/display/tone-text'
import { Card } from '@/app/_ui/layout/card'
import type { VersionChanges } from './describe-changes'
import { approvalTexts } from './texts'

const texts = approvalTexts.changes

/** Everything in which a proposed version differs from the running one. What concerns the deployment’s control comes first. */
export function ChangesCard({ changes }: { changes: VersionChanges }) {
  const { critical, bricks, derived } = changes
  const isSame = Object.values(changes).every(({ length }) => length === 0)
  return (
    <Card title={texts.title} hint={texts.hint}>
      <div className="flex flex-col gap-4 pt-1 text-xs">
        {critical.length > 0 && (
          <div>
            <h3 className="mb-1.5 font-medium">
              <ToneText tone="warn">{texts.critical}</ToneText>
            </h3>
            <EditList label={texts.critical} edits={critical} className="border-warn! font-medium [&_dl]:font-normal" />
          </div>
        )}
        {(['terms', 'bricks'] as const).map(
          (group) =>
            changes[group].length > 0 && (
              <div key={group}>
                <h3 className="mb-1.5 font-medium text-ink-2">{texts[group]}</h3>
                <EditList label={texts[group]} edits={changes[group]} />
              </div>
            ),
        )}
        {bricks.length + derived.length === 0 && <p className="text-ink-2">{isSame ? texts.none : texts.sameBundle}</p>}
        {derived.length > 0 && (
          <Folded summary={`${texts.derived} (${derived.length})`}>
            <EditList label={texts.derived} edits={derived} className="mt-1" />
          </Folded>
        )}
      </div>
    </Card>
  )
}
