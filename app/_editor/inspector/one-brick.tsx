'use client'
import { CircleHelp, Ellipsis } from 'lucide-react'
import { useMemo } from 'react'
import { BrickTile } from '@/app/_graph/marks/brick-icon'
import { ButtonLink } from '@/app/_ui/controls/button-link'
import { IconButton } from '@/app/_ui/controls/icon-button'
import { Skeleton } from '@/app/_ui/display/skeleton'
import { Menu } from '@/app/_ui/overlays/menu'
import { lacksRequiredSetting } from '@/bricks/kit'
import { findBrick, findDefinition, type GraphNode, INPUT_VALUES, isOutdated } from '@/engine/core'
import { lazyComponent } from '../../_ui/lazy-component'
import { uiTexts } from '../../_ui/texts'
import { useBrickLayouts } from '../canvas/nodes/brick-layouts-context'
import { isPlaceholderBrick } from '../catalogue/brick-metadata'
import { useMenuEntries } from '../commands/use-menu'
import { OPEN_QUESTION } from '../frequency/open-question'
import { useEditor } from '../state/context'
import type { Problem } from '../state/problems'
import { shownProblems } from '../state/shown-problems'
import { editorTexts } from '../texts'
import { BrickName } from './brick-name'
import { ConfigForm, callsOwnContract } from './config-form'
import { BrickData } from './data/brick-data'
import { FormEnvironmentProvider } from './form-environment'
import { instanceTexts } from './instance/texts'
import { Problems } from './problems'
import { RunFailure } from './run-failure'
import { formFields } from './schema-fields'
import { TypedInputs, typedInputOf } from './typed-inputs'
import { useBrickEnvironment } from './use-brick-environment'
import { useTyping } from './use-typing'

const BrickCalls = lazyComponent(() => import('./brick-calls').then((module) => module.BrickCalls), { rare: true })
const FrequencyQuestion = lazyComponent(() => import('../frequency/frequency-question').then((module) => module.FrequencyQuestion))
const WiredInputs = lazyComponent(() => import('./wired-inputs').then((module) => module.WiredInputs))
const OutdatedBrick = lazyComponent(() => import('./outdated-brick').then((module) => module.OutdatedBrick), { rare: true })
const InstancePanel = lazyComponent(() => import('./instance/instance-panel').then((module) => module.InstancePanel), { rare: true })

/** The settings, problems and data of one brick, once its definition has loaded. */
export function OneBrick({ node }: { node: GraphNode }) {
  const isLoading = useEditor(({ bricks }) => bricks.some((one) => one.id === node.brick && isPlaceholderBrick(one)))
  return isLoading ? <BrickLoading /> : <BrickDetails node={node} />
}

function BrickLoading() {
  return (
    <div role="status" aria-label={uiTexts.loading} className="flex flex-col gap-4 px-4 py-3">
      <Skeleton className="h-7 w-40" />
      <Skeleton className="h-control" />
      <Skeleton className="h-control" />
    </div>
  )
}

function BrickDetails({ node }: { node: GraphNode }) {
  const catalogue = useEditor((state) => state.catalogue)
  const readOnly = useEditor((state) => state.readOnly)
  const wires = useEditor((state) => state.history.present.wires)
  const n = useEditor((state) => state.dry.n)
  const zone = useBrickLayouts().get(node.id)?.zone
  const menu = useMenuEntries('brick')
  const brick = findBrick(catalogue, node.brick, node.version)
  const definition = useEditor((state) => findDefinition(state.history.present.meta.definitions, node))
  const environment = useBrickEnvironment(node)
  const shown = useEditor(shownProblems)
  const diagnostics = useMemo(() => shown.filter((one) => one.node === node.id), [shown, node.id])
  const typingHandlers = useTyping(node.id)
  const dataTypes = useMemo(() => ({ inputs: environment.inputs, outputs: environment.outputs }), [environment.inputs, environment.outputs])
  const fields = useMemo(() => new Set([INPUT_VALUES, ...(brick ? formFields(brick).map(({ name }) => name) : [])]), [brick])
  /** A diagnostic that belongs to a field is shown by that field. */
  const hasField = (one: Problem) => fields.has(one.path?.split('.')[0] ?? '') || typedInputOf(one, node, { wires }) !== undefined
  const { runsOn } = editorTexts.inspector
  const runsOnText = zone && (zone === 'worker' ? runsOn.worker(n) : brick?.kind === 'effect' ? runsOn.told : runsOn[zone])
  const isOld = isOutdated(node, catalogue)
  const title = brick?.title ?? node.brick
  const kind = node.name === undefined ? brick && kindName(brick.kind) : title
  const about = definition ? instanceTexts.about(definition.version) : [kind, runsOnText].filter(Boolean).join(' · ')
  const question = (brick?.settle || brick?.effect) && <FrequencyQuestion node={node.id} />
  const inputs = brick && <TypedInputs node={node} brick={brick} diagnostics={diagnostics} />
  const isCall = brick !== undefined && !definition && callsOwnContract(brick)
  const afterFunction = isCall && (
    <>
      <div className="-mx-4 mt-1 -mb-2">{question}</div>
      {inputs}
      <WiredInputs node={node.id} />
    </>
  )
  return (
    <FormEnvironmentProvider environment={environment}>
      <header className="flex items-center gap-2.5 px-4 pt-3 pb-2.5">
        <BrickTile name={brick?.icon} dashed={!brick} />
        <div className="min-w-0 flex-1">
          <BrickName key={node.id} node={node} title={title} />
          <p className="truncate text-ink-3 text-xs">{about}</p>
        </div>
        {brick && (
          <ButtonLink
            href={definition ? '/docs/sub-workflows' : `/docs/bricks/${brick.id}`}
            variant="ghost"
            square
            aria-label={editorTexts.inspector.help}
            title={editorTexts.inspector.help}
            target="_blank"
          >
            <CircleHelp size={15} aria-hidden="true" />
          </ButtonLink>
        )}
        {!readOnly && (
          <Menu
            label={editorTexts.inspector.more}
            trigger={<IconButton label={editorTexts.inspector.more} icon={<Ellipsis size={15} aria-hidden="true" />} />}
            entries={menu}
          />
        )}
      </header>
      <RunFailure node={node.id} />
      {!isCall && !isOld && question}
      {isOld && (
        <fieldset role="none" disabled={readOnly} className="min-w-0 px-4 pb-4">
          <OutdatedBrick node={node} />
        </fieldset>
      )}
      {brick && definition && (
        <div data-brick-form={node.id} {...typingHandlers}>
          <InstancePanel node={node} brick={brick} definition={definition} diagnostics={diagnostics} />
        </div>
      )}
      {!isOld && !(brick && definition) && (
        <fieldset role="none" disabled={readOnly} data-brick-form={node.id} className="min-w-0 px-4 pb-4" {...typingHandlers}>
          {brick?.flow?.condition && <WiredInputs node={node.id} />}
          {brick ? (
            <ConfigForm node={node} brick={brick} diagnostics={diagnostics} afterFunction={afterFunction} />
          ) : (
            <>
              <p className="text-ink-2 text-xs">{editorTexts.inspector.unknown}</p>
              <pre className="figures mt-2 overflow-x-auto rounded-2 border border-line bg-field p-2 text-2xs">
                {JSON.stringify(node.config, null, 2)}
              </pre>
            </>
          )}
          {!isCall && inputs}
          {!isCall && (brick?.settle || brick?.effect) && <WiredInputs node={node.id} />}
          {brick?.settle?.layout && !lacksRequiredSetting(brick, node.config) && <BrickCalls node={node.id} />}
          {/* Problems are listed below the fields, so that the fields do not shift while the user types. */}
          <Problems diagnostics={diagnostics.filter((one) => !hasField(one) && one.code !== OPEN_QUESTION)} />
        </fieldset>
      )}
      <BrickData node={node} brick={brick} inputs={environment.seen.inputs} types={dataTypes} />
    </FormEnvironmentProvider>
  )
}

const kindName = (kind: string): string => kind.charAt(0).toUpperCase() + kind.slice(1)
