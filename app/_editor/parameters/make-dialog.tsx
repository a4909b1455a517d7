'use client'
import { useState } from 'react'
import { formatParameter } from '@/app/_graph/custom-bricks'
import { Field } from '@/app/_ui/controls/field'
import { Segmented } from '@/app/_ui/controls/segmented'
import { Select } from '@/app/_ui/controls/select'
import { TextInput } from '@/app/_ui/controls/text-input'
import { truncate } from '@/bricks/kit'
import { type Binding, boundValue, freeName, type Graph, type Parameter, TARGET_CONTRACT } from '@/engine/core'
import { textOf } from '../inspector/widgets/widget'
import { useEditor } from '../state/context'
import { parametersWithin, type Setting } from './bindings'
import { countPart, replacePart, templateAt, valueOfPart } from './bound-text'
import { checkDraft, ParameterForm, withType } from './parameter-form'
import { ParameterWindow } from './parameter-window'
import { bindSetting, findCompatibleParameters } from './promote'
import { parameterTexts } from './texts'

const texts = parameterTexts.dialog
/** The option for a new parameter. No parameter can have this name. */
const NEW = '$new'

interface MakeDialogProps {
  setting: Setting
  /** The parameter for the whole setting. */
  proposed: Parameter
  /** The text that was selected in the setting’s field. */
  selected: string
  onClose: () => void
}

/** Makes a setting, or a part of its text, a new parameter, or adds it to an existing one. */
export function MakeDialog({ setting, proposed, selected, onClose }: MakeDialogProps) {
  const graph = useEditor((state) => state.history.present)
  const catalogue = useEditor((state) => state.catalogue)
  const { parameters = [] } = graph.meta
  const boundTemplate = templateAt(graph, setting)
  const template = boundTemplate ?? (proposed.type === 'text' && setting.path[0] !== TARGET_CONTRACT ? textOf(proposed.default) : '')
  const initialPart = selected !== template && countPart(template, selected) > 0 ? selected : ''
  const [isPart, setIsPart] = useState(boundTemplate !== undefined || initialPart !== '')
  const [part, setPart] = useState(initialPart)
  const [occurrence, setOccurrence] = useState<number | 'all'>('all')
  const [chosen, setChosen] = useState(NEW)
  const [isSubmitted, setSubmitted] = useState(false)
  const { help: _help, choices: _choices, ...plain } = proposed
  const [wholeDraft, setWholeDraft] = useState(proposed)
  const [partDraft, setPartDraft] = useState<Parameter>({ ...plain, type: 'text', default: valueOfPart(template, initialPart) })
  const [draft, setDraft] = isPart ? [partDraft, setPartDraft] : [wholeDraft, setWholeDraft]

  const compatibleParameters = findCompatibleParameters(graph, catalogue, proposed, isPart)
  const existing = compatibleParameters.find(({ name }) => name === chosen)
  const occurrenceCount = countPart(template, part)
  const { name } = existing ?? draft
  const binding: Binding = isPart
    ? { ...setting, text: occurrenceCount > 0 ? replacePart(template, part, name, occurrence) : template }
    : setting
  const parameter = existing ?? { ...draft, settings: [binding] }
  const errors = existing ? {} : checkDraft(graph, parameter, isPart ? { ownText: template } : {})
  const isMissing = isPart && occurrenceCount === 0
  const result = textOf(boundValue([parameter, ...parameters], parameter, binding))

  function change(next: Parameter) {
    const usedNames = parameters.map((one) => one.name)
    // The name follows the label until the user changes it.
    const nameFollowsLabel = next.label !== draft.label && draft.name === freeName(draft.label, usedNames)
    setDraft(nameFollowsLabel ? { ...next, name: freeName(next.label, usedNames) } : next)
  }
  function changePart(next: string) {
    setPart(next)
    setOccurrence('all')
    setPartDraft(withType({ ...partDraft, default: valueOfPart(template, next) }, partDraft.type))
  }
  function submit(now: Graph) {
    setSubmitted(true)
    return isMissing || Object.values(errors).some(Boolean) ? undefined : bindSetting(now, parameter, binding)
  }
  return (
    <ParameterWindow
      title={parameterTexts.make}
      text={parameterTexts.makeText(proposed.label)}
      confirm={existing ? texts.add : parameterTexts.make}
      onSubmit={submit}
      onClose={onClose}
    >
      {template !== '' && boundTemplate === undefined && (
        <Segmented
          label={texts.scope}
          className="mb-3"
          value={isPart ? 'part' : 'whole'}
          options={(['whole', 'part'] as const).map((value) => ({ value, label: texts[value] }))}
          onValueChange={(scope) => setIsPart(scope === 'part')}
        />
      )}
      {isPart && (
        <>
          <p className="figures mb-2 max-h-28 overflow-y-auto whitespace-pre-wrap break-all rounded-2 border border-line bg-field px-2 py-1.5 text-2xs">
            {binding.text}
          </p>
          <Field label={texts.find} help={texts.findHelp} error={isMissing && (isSubmitted || part !== '') ? texts.notFound : undefined}>
            <TextInput
              data-initial-focus={part === '' || undefined}
              mono
              value={part}
              onChange={({ target }) => changePart(target.value)}
            />
          </Field>
          {occurrenceCount > 1 && <OccurrenceField total={occurrenceCount} value={occurrence} onChange={setOccurrence} />}
        </>
      )}
      {compatibleParameters.length > 0 && (
        <Field label={texts.parameter}>
          <Select
            value={existing?.name ?? NEW}
            onValueChange={setChosen}
            options={[
              { value: NEW, label: texts.create },
              ...compatibleParameters.map((one) => ({
                value: one.name,
                label: one.label || one.name,
                note: truncate(formatParameter(one, one.default), 24),
              })),
            ]}
          />
        </Field>
      )}
      {!existing && (
        <ParameterForm
          key={String(isPart)}
          draft={parameter}
          errors={isMissing ? { ...errors, default: undefined } : errors}
          onChange={change}
        />
      )}
      {(existing || isPart) && !isMissing && result !== textOf(proposed.default) && (
        <p role="status" className="break-all rounded-2 bg-warn-soft px-2.5 py-2 text-xs">
          {texts.result} <span className="figures">{result === '' ? texts.empty : truncate(result, 400)}</span>
        </p>
      )}
      {!isPart && parametersWithin(graph, setting).length > 0 && <p className="text-warn text-xs">{texts.replacesInner}</p>}
    </ParameterWindow>
  )
}

function OccurrenceField({ total, value, onChange }: { total: number; value: number | 'all'; onChange: (value: number | 'all') => void }) {
  const each = Array.from({ length: Math.min(total, 50) }, (_, at) => ({ value: String(at), label: texts.nth(at + 1, total) }))
  return (
    <Field label={texts.occurrence}>
      <Select
        value={String(value)}
        options={[{ value: 'all', label: texts.all(total) }, ...each]}
        onValueChange={(next) => onChange(next === 'all' ? next : Number(next))}
      />
    </Field>
  )
}
