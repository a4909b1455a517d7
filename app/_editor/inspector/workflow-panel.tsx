'use client'
import { Field } from '@/app/_ui/controls/field'
import { TextArea } from '@/app/_ui/controls/text-input'
import { MonoId } from '@/app/_ui/display/mono'
import { Skeleton } from '@/app/_ui/display/skeleton'
import { expandGraph, outermostId } from '@/engine/core'
import { lazyComponent } from '../../_ui/lazy-component'
import { useBrickLayouts } from '../canvas/nodes/brick-layouts-context'
import { useEditor, useEditorStore } from '../state/context'
import { useBundleId } from '../state/use-bundle-id'
import { editorTexts } from '../texts'

const ParameterList = lazyComponent(() => import('../parameters/parameter-list').then((module) => module.ParameterList), { rare: true })
const UpdateOffer = lazyComponent(() => import('../custom/update/update-offer').then((module) => module.UpdateOffer), { rare: true })
const ChainName = lazyComponent(() => import('../show/chain-name').then(({ ChainName }) => ChainName))

/** The inspector while no brick is selected: the workflow’s summary, and what its bundle may access. */
export function WorkflowPanel() {
  const texts = editorTexts.inspector
  const store = useEditorStore()
  const graph = useEditor((state) => state.history.present)
  const { result } = useEditor((state) => state.compiled)
  const bundleId = useBundleId()
  const brickLayouts = useBrickLayouts()
  const compiled = result.compiled
  return (
    <div className="flex flex-col gap-4 px-4 py-3">
      <header>
        <h2 className="truncate font-strong text-sm leading-tight">{graph.name}</h2>
        <p className="text-ink-3 text-xs">
          {texts.workflow} · {texts.bricks(graph.nodes.length)}
        </p>
      </header>
      <Field label={texts.summary} reserveError={false}>
        <TextArea
          rows={3}
          maxLength={500}
          value={graph.meta.summary}
          placeholder={texts.summaryPlaceholder}
          onChange={(event) =>
            store.getState().commit({ graph: { ...graph, meta: { ...graph.meta, summary: event.target.value } } }, 'summary')
          }
          onBlur={() => store.getState().endUndoStep()}
        />
      </Field>
      {graph.meta.definitions && <UpdateOffer />}
      {graph.meta.parameters && <ParameterList />}
      <Facts
        title={texts.reads}
        lines={compiled ? [...compiled.permissions.hosts, ...compiled.permissions.chainsRead] : undefined}
        chains={compiled?.permissions.chainsRead}
        none={compiled ? texts.readsNothing : texts.incomplete}
      />
      <Facts
        title={texts.writes}
        lines={compiled?.settlements.map(
          ({ node, interface: signature, call, account }) =>
            `${brickLayouts.get(outermostId(expandGraph(graph), node))?.title ?? node}: ${account?.safe ?? call?.name ?? signature}`,
        )}
        none={compiled ? texts.writesNothing : texts.incomplete}
      />
      <section>
        <h3 className="mb-1 font-medium text-ink-2 text-xs">{texts.bundle}</h3>
        {bundleId ? (
          <MonoId id={bundleId} head={14} tail={8} />
        ) : compiled ? (
          <Skeleton className="h-4 w-48" />
        ) : (
          <p className="text-ink-3 text-xs">{texts.noBundle}</p>
        )}
      </section>
      <p className="text-ink-3 text-xs">{texts.nothing}</p>
    </div>
  )
}

interface FactsProps {
  title: string
  lines: readonly string[] | undefined
  /** The lines that are chain ids, and are shown as names. */
  chains?: readonly string[] | undefined
  none: string
}

function Facts({ title, lines, chains, none }: FactsProps) {
  return (
    <section>
      <h3 className="mb-1 font-medium text-ink-2 text-xs">{title}</h3>
      {lines && lines.length > 0 ? (
        <ul className="rounded-2 border border-line bg-field">
          {lines.map((line, at) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: two bricks can give the same line
            <li key={at} className="figures truncate border-line border-t px-2 py-1 text-2xs first:border-t-0" title={line}>
              {chains?.includes(line) ? <ChainName id={line} /> : line}
            </li>
          ))}
        </ul>
      ) : (
        <p className="text-ink-3 text-xs">{none}</p>
      )}
    </section>
  )
}
