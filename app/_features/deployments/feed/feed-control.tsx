'use client'
import { useState } from 'react'
import type { DeploymentTarget, FeedControl } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { MonoId } from '@/app/_ui/display/mono'
import { ToneText } from '@/app/_ui/display/tone-text'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { controlTexts } from './control-texts'
import { isSameAccount, writerOf } from './writers'

const texts = controlTexts.feed

const MoveDialog = lazyComponent(() => import('./move-dialog').then(({ MoveDialog }) => MoveDialog), { rare: true })

/**
 * A second-generation feed’s on-chain state: its writer, and its controller (the account that may replace the writer). A pending move is a
 * warning, so it is shown above the tabs.
 */
export function FeedControlPanel({ target, control, rpcUrl }: { target: DeploymentTarget; control: FeedControl; rpcUrl: string | null }) {
  const [isMoving, setMoving] = useState(false)
  const { writer, controller, keepsAll } = control
  const isWriter = isSameAccount(writer, writerOf(target))
  return (
    <section aria-label={texts.title} className="mt-4 flex flex-col gap-2 border-line border-t pt-3 text-xs">
      <div className="flex flex-wrap items-center justify-between gap-x-6 gap-y-2">
        <dl className="flex flex-wrap gap-x-8 gap-y-2">
          <div>
            <dt className="text-ink-3">{texts.writer}</dt>
            <dd>
              <MonoId id={writer} head={8} tail={6} />{' '}
              {isWriter && <span className="text-ink-3">{target.group ? texts.thisGroup : texts.thisDeployment}</span>}
            </dd>
          </div>
          <div>
            <dt className="text-ink-3">{texts.controller}</dt>
            <dd>{controller ? <MonoId id={controller} head={8} tail={6} /> : texts.nobody}</dd>
          </div>
          <div>
            <dt className="text-ink-3">{texts.history}</dt>
            <dd>{texts.kinds[keepsAll ? 'full' : 'last16']}</dd>
          </div>
        </dl>
        {controller && (
          <Button size="sm" onClick={() => setMoving(true)}>
            {controlTexts.move.title}
          </Button>
        )}
      </div>
      {!isWriter && <ToneText tone="bad">{target.feed?.isInherited ? texts.notYet : texts.noLonger}</ToneText>}
      {!controller && <p className="text-ink-3">{texts.noController}</p>}
      {isMoving && controller && (
        <MoveDialog target={target} control={control} controller={controller} rpcUrl={rpcUrl} onClose={() => setMoving(false)} />
      )}
    </section>
  )
}
