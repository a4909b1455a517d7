'use client'
import { ChartLine, ChevronDown, Play, Zap } from 'lucide-react'
import { Button } from '@/app/_ui/controls/button'
import { Kbd } from '@/app/_ui/controls/kbd'
import { cx } from '@/app/_ui/cx'
import { Menu } from '@/app/_ui/overlays/menu'
import { dryRun } from '../commands/dry-run'
import { useRun } from '../commands/use-run'
import { backtest, backtestDisabledReason, deployDisabledReason, dryRunDisabledReason, stressTest } from '../commands/workflow'
import { useEditor } from '../state/context'
import { editorTexts } from '../texts'

const texts = editorTexts.top
const MORE_TESTS = [
  { command: stressTest, Icon: Zap, note: texts.stressTestNote },
  { command: backtest, Icon: ChartLine, note: texts.backtestNote },
]

/** A split button: its main part starts a dry run, and its menu holds the other tests. */
export function DryRunButton({ size = 'md', isIconOnly = false }: { size?: 'md' | 'lg'; isIconOnly?: boolean }) {
  const run = useRun()
  const isRunning = useEditor((state) => state.dry.run.state === 'running')
  const dryRunRefusal = useEditor((state) => dryRunDisabledReason({ graph: state.history.present, state }))
  const stressRefusal = useEditor((state) => deployDisabledReason({ graph: state.history.present, state }))
  const backtestRefusal = useEditor((state) => backtestDisabledReason({ graph: state.history.present, state }))
  return (
    <span className={cx('flex', !isIconOnly && 'grow')}>
      <Button
        size={size}
        data-tour="dry-run"
        {...(isIconOnly && { square: true, 'aria-label': texts.dryRun })}
        className="grow rounded-r-none focus-visible:relative"
        icon={<Play size={14} aria-hidden="true" />}
        busy={isRunning}
        disabledReason={dryRunRefusal}
        onClick={() => run(dryRun)}
      >
        {!isIconOnly && texts.dryRun}
        <Kbd keys="Mod+Enter" className="max-2xl:hidden" />
      </Button>
      <Menu
        label={texts.moreTests}
        trigger={
          <Button
            size={size}
            square
            aria-label={texts.moreTests}
            title={texts.moreTests}
            className="-ml-px max-w-8 rounded-l-none"
            icon={<ChevronDown size={14} aria-hidden="true" />}
          />
        }
        entries={MORE_TESTS.map(({ command, Icon, note }) => ({
          id: command.id,
          label: command.title,
          icon: <Icon size={14} aria-hidden="true" />,
          note,
          disabledReason: command === backtest ? backtestRefusal : stressRefusal,
          onSelect: () => run(command),
        }))}
      />
    </span>
  )
}
