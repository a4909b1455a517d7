'use client'
import { ChevronDown, ChevronUp } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { Skeleton } from '@/app/_ui/display/skeleton'
import type { Brick } from '@/bricks/kit'
import type { DocumentHints } from '@/bricks/kit/definition/editor'
import { type Graph, type GraphNode, inputValues, parameterAt } from '@/engine/core'
import { cx } from '../../_ui/cx'
import { lazyComponent } from '../../_ui/lazy-component'
import { PastButton } from '../dry-run/past/past-button'
import { type Json, setConfig } from '../edit/config'
import { syncNameWithPair } from '../edit/sync-name-with-pair'
import { showsGuideCard } from '../empty/collapse-palette'
import { commitSetting } from '../parameters/commit-setting'
import { Promotable } from '../parameters/promotable'
import { proposeParameter } from '../parameters/propose-parameter'
import { BackToResponse } from '../response/back-to-response'
import { keepQuotesWired } from '../source/list/keep-quotes-wired'
import { useEditor, useEditorStore } from '../state/context'
import type { Problem } from '../state/problems'
import type { EditorStore } from '../state/store'
import { editorTexts } from '../texts'
import { ContractField } from './contract-field'
import { DecimalsFields, useDecimalsEntries } from './decimals-fields'
import { fieldMessages } from './field-messages'
import { withFittingOptions } from './fitting-options'
import { ProblemFixes } from './fix-buttons'
import { NextTimes } from './next-times'
import { rowNames } from './row-names'
import { asksOnlyFirst, defaultOf, defaultsOf, type FormField, formFields, isFieldRelevant, isWide } from './schema-fields'
import { useFocusNewBrick } from './use-focus-new-brick'
import { WidgetField } from './widgets'
import { nameOf, type WidgetProps } from './widgets/widget'

const TokenOffer = lazyComponent(() => import('./token/token-offer').then((module) => module.TokenOffer), { rare: true })
const DocumentSetting = lazyComponent(() => import('../response/document-setting').then((module) => module.DocumentSetting), {
  fallback: <Skeleton className="h-16" />,
})
const TargetFields = lazyComponent(() => import('./target-fields').then((module) => module.TargetFields), { rare: true })
const FeedTargets = lazyComponent(() => import('./feed-targets').then((module) => module.FeedTargets), { rare: true })

interface ConfigFormProps {
  node: GraphNode
  brick: Brick
  diagnostics: readonly Problem[]
  /** What follows the contract and the function of a call, before its other settings. */
  afterFunction?: ReactNode
}

/**
 * The form of a brick’s settings. Input is written to the graph at once, even if it is invalid, so that undo and autosave include it. The
 * compiler reports the errors.
 */
export function ConfigForm({ node, brick, diagnostics, afterFunction }: ConfigFormProps) {
  const store = useEditorStore()
  useFocusNewBrick(node, brick)
  const inputs = useEditor((state) => state.compiled.views[node.id]?.inputs)
  const wires = useEditor((state) => state.history.present.wires)
  const isSupplied = (port: string) =>
    Object.hasOwn(inputValues(node), port) || wires.some(({ to }) => to.node === node.id && to.port === port)
  const replaced = Object.entries(inputs ?? {}).flatMap(([port, { setting }]) => (setting !== undefined && isSupplied(port) ? setting : []))
  const decimalsEntries = useDecimalsEntries(node, brick)
  const hasNothingToScale = (name: string) => name === brick.editor?.decimals?.setting && decimalsEntries.length === 0
  const applies = (name: string) => isFieldRelevant(brick, node.config, name) && !replaced.includes(name) && !hasNothingToScale(name)
  // A field with a diagnostic is always shown, even if other settings or a wire make it irrelevant.
  const shown = formFields(brick)
    .filter(({ name }) => applies(name) || diagnostics.some(({ path }) => isWithin(path, name)))
    .map((field) => withFittingOptions(field, brick, node, inputs))
  // A source’s confirmation replaces the other settings, so it comes first.
  const fields = shown.toSorted((a, b) => Number(b.name === 'confirmed') - Number(a.name === 'confirmed'))
  // The guide selects the brick that it has just added, while it already asks the next question.
  const isGuided =
    useEditor((state) => showsGuideCard(state) && state.history.present.nodes.at(-1)?.id === node.id) && asksOnlyFirst(fields)
  const leading = callsOwnContract(brick) ? functionFields(fields, node) : []
  const others = fields.filter((field) => !leading.includes(field))
  const basic = others.filter((field) => (isGuided ? field === fields[0] : !field.schema.advanced))
  const advanced = others.filter((field) => !basic.includes(field))
  const isAdvancedInUse = advanced.some(
    ({ name }) => diagnostics.some(({ path }) => isWithin(path, name)) || (!isGuided && node.config[name] !== undefined),
  )
  const [opened, setOpened] = useState<boolean | undefined>(undefined)
  const { readOnly } = store.getState()
  const open = readOnly || (opened ?? isAdvancedInUse)

  function change(path: readonly (string | number)[], value: Json | undefined) {
    const step = `config:${node.id}:${path.join('.')}`
    const field = path.length === 1 ? fields.find(({ name }) => name === path[0]) : undefined
    // An example default that the user chooses is stored explicitly, because the compiler reports the setting if it is omitted.
    const standard = field && !field.schema.exampleDefault && !field.schema.isGuessed ? defaultOf(field) : undefined
    const before = store.getState().history.present
    const setting = { node: node.id, path: [...path] }
    commitSetting(store, { ...setting, value: parameterAt(before, setting) ? value : storedValue(brick, field, value), standard }, step)
    // A switch changes the inputs for good, whereas half-typed text only hides one for a moment.
    if (field?.widget === 'toggle' || field?.widget === 'select') store.getState().finishSettings()
    keepQuotesWired(store, node.id, path.join('.'))
    const pair = fields.find(({ name, widget }) => widget === 'pair' && name === path[0])
    if (!pair) return
    const { past, present } = store.getState().history
    store.getState().commit({ graph: syncNameWithPair(past, present, node.id, pair.schema.default) }, step)
  }
  function finishEntry() {
    store.getState().finishSettings()
    store.getState().endUndoStep()
  }
  if (fields.length === 0) return <p className="text-ink-3 text-xs">{editorTexts.inspector.noSettings}</p>
  return (
    <form className="flex flex-col gap-1.5" onSubmit={(event) => event.preventDefault()} onBlur={finishEntry}>
      <BackToResponse node={node} />
      {callsOwnContract(brick) && <ContractField key={node.id} node={node} />}
      {leading.length > 0 && <Fields fields={leading} brick={brick} node={node} diagnostics={diagnostics} onChange={change} />}
      {afterFunction}
      <Fields fields={basic} brick={brick} node={node} diagnostics={diagnostics} onChange={change} />
      {advanced.length > 0 && !readOnly && (
        <Button
          variant="ghost"
          size="sm"
          aria-expanded={open}
          className="-ml-2 self-start"
          icon={open ? <ChevronUp size={13} aria-hidden="true" /> : <ChevronDown size={13} aria-hidden="true" />}
          onClick={() => setOpened(!open)}
        >
          {open ? editorTexts.inspector.fewerSettings : editorTexts.inspector.moreSettings}
        </Button>
      )}
      {open && <Fields fields={advanced} brick={brick} node={node} diagnostics={diagnostics} onChange={change} />}
      {brick.trigger?.watch && !node.disabled && <PastButton className="self-start" />}
      {brick.settle && <TargetFields node={node} brick={brick} hasContractField={callsOwnContract(brick)} />}
      {brick.settle?.feed && <FeedTargets node={node} />}
      {brick.trigger && !brick.trigger.wake && <NextTimes node={node} trigger={brick.trigger} config={brick.config} />}
    </form>
  )
}

function Fields({
  fields,
  brick,
  node,
  diagnostics,
  onChange,
}: {
  fields: readonly FormField[]
  brick: Brick
  node: GraphNode
  diagnostics: readonly Problem[]
  onChange: (path: readonly (string | number)[], value: Json | undefined) => void
}) {
  const store = useEditorStore()
  const decimalsEntries = useDecimalsEntries(node, brick)
  const hasDecimalsFields = ({ name }: FormField) => name === brick.editor?.decimals?.setting && decimalsEntries.length > 0
  function changeSettings(settings: Readonly<Record<string, Json>>, adapt?: (graph: Graph) => Graph) {
    const { history, configure, finishSettings, endUndoStep } = store.getState()
    const graph = Object.entries(settings).reduce(
      (before, [name, value]) => setConfig(before, node.id, [name], value).graph,
      history.present,
    )
    // Parameters follow a removed list item only if the other items are unchanged, so `adapt` is a commit of its own.
    configure({ graph }, 'settings')
    if (adapt) configure({ graph: adapt(store.getState().history.present) }, 'settings')
    finishSettings()
    endUndoStep()
    for (const name of Object.keys(settings)) keepQuotesWired(store, node.id, name)
  }
  return (
    <div className="grid grid-cols-2 gap-x-3 gap-y-2">
      {fields.map((field) => (
        <div key={field.name} data-field={field.name} className={cx('min-w-0', isWide(field) && 'col-span-2')}>
          <Promotable
            setting={{ node: node.id, path: [field.name] }}
            title={nameOf(field)}
            propose={(graph) => proposeParameter(graph, node, brick, field.name)}
          >
            {(action) =>
              hasDecimalsFields(field) ? (
                <DecimalsFields
                  field={field}
                  node={node}
                  action={action}
                  entries={decimalsEntries}
                  problems={diagnostics.filter(({ path }) => isWithin(path, field.name))}
                  onChange={(value, sub = []) => onChange([field.name, ...sub], value)}
                />
              ) : (
                <SettingField
                  hints={brick.editor?.document}
                  action={action}
                  field={field}
                  node={node}
                  defaults={defaultsOf(brick)}
                  value={node.config[field.name]}
                  names={rowNames(brick, node.config, field.name)}
                  {...problemsOf(diagnostics, field.name)}
                  onChange={(value, sub = []) => onChange([field.name, ...sub], value)}
                  onChangeSettings={changeSettings}
                  onConfirmSource={sourceOpener(store, node.id)}
                />
              )
            }
          </Promotable>
          {field.name === tokenFieldOf(brick) && <TokenOffer node={node} brick={brick} />}
        </div>
      ))}
    </div>
  )
}

/** A setting’s field. The one from which a source gets its document also shows that document. */
function SettingField({ hints, ...props }: WidgetProps & { hints: DocumentHints | undefined }) {
  return hints?.setting === props.field.name ? <DocumentSetting {...props} hints={hints} /> : <WidgetField {...props} />
}

/** Returns the function that opens the step “Confirm a source” for a brick, unless the graph is read-only. */
const sourceOpener = (store: EditorStore, node: string): WidgetProps['onConfirmSource'] =>
  store.getState().readOnly ? undefined : (listed) => store.getState().set({ overlay: { kind: 'source', node, ...listed } })

/** Returns the messages about a field and the values inside it, with their fixes. */
function problemsOf(problems: readonly Problem[], name: string): Pick<WidgetProps, 'error' | 'warning' | 'step' | 'below'> {
  const found = problems.filter(({ path }) => isWithin(path, name))
  return { ...fieldMessages(found), below: <ProblemFixes diagnostics={found} className="mt-1" /> }
}

/** Whether the brick calls a contract that the user names, instead of a feed, a Safe or the sender of a request. */
export const callsOwnContract = ({ settle }: Brick): boolean =>
  settle !== undefined && !settle.feed && !settle.answers && !settle.extrinsic && !settle.account

/** Returns the fields that say what a call calls: those up to its function, without an advanced one that has its default. */
function functionFields(fields: readonly FormField[], { config }: GraphNode): FormField[] {
  const last = fields.findLastIndex(({ schema }) => schema.exampleDefault !== undefined)
  const isInUse = ({ name, schema }: FormField) => config[name] !== undefined && config[name] !== schema.default
  return fields.slice(0, last + 1).filter((field) => !field.schema.advanced || isInUse(field))
}

/** Returns what a field’s text is stored as. A field that the user has to fill in is unfinished again once it is emptied. */
function storedValue(brick: Brick, field: FormField | undefined, value: Json | undefined): Json | undefined {
  if (value !== '' || !field) return value
  if (brick.editor?.initialSettings?.[field.name] === null) return null
  return field.schema.exampleDefault ? undefined : value
}

/** The field below which the decimals of the brick’s contract are offered. */
const tokenFieldOf = ({ source, settle }: Brick) => (source?.tokenAmounts ? 'contract' : settle?.withDecimals && 'decimalsOf')

const isWithin = (path: string | undefined, name: string): boolean => path === name || (path?.startsWith(`${name}.`) ?? false)
