'use client'
import { useRef, useState } from 'react'
import { useKeptState } from '@/app/_client/reload/use-kept-state'
import { Field } from '@/app/_ui/controls/field'
import { TextInput } from '@/app/_ui/controls/text-input'
import { readDecimal, writeDecimal } from '@/bricks/kit'
import { MAX_NAME_LENGTH } from '@/bricks/kit/sources/limits'
import type { GraphContext } from '../edit/add-after'
import { guideCardTexts } from '../texts/guide-card'
import { isTypedNumber, valueNameOf, type WriteDetails } from './guide'
import type { GuideChoice } from './triggers'

const texts = guideCardTexts.details
const NUMBER = /^-?\d{1,60}(?:\.\d{1,36})?$/

/** Returns the fields beside the last question, and a function that reads them for an answer. That gives undefined if one must be corrected. */
export function useWriteDetails(choices: readonly GuideChoice[], graphContext: GraphContext) {
  const [typedName, setName] = useKeptState<string | undefined>('guide-feed-name', undefined)
  const [typical, setTypical] = useKeptState('guide-typical-value', '')
  const [invalid, setInvalid] = useState<keyof WriteDetails>()
  const inputs = { name: useRef<HTMLInputElement>(null), typical: useRef<HTMLInputElement>(null) }
  const asksName = choices.find((choice) => choice.asksName)?.asksName
  const asksTypical = asksName && isTypedNumber(graphContext)
  const name = typedName ?? (asksName === 'required' ? valueNameOf(graphContext.graph) : '')

  function read(choice: GuideChoice): WriteDetails | undefined {
    const number = asksTypical ? typical.trim() : ''
    const problem = choice.asksName === 'required' && !name.trim() ? 'name' : number && !NUMBER.test(number) ? 'typical' : undefined
    setInvalid(problem)
    if (!problem) return { name: choice.asksName && name.trim(), typical: number ? writeDecimal(readDecimal(number)) : undefined }
    inputs[problem].current?.focus()
    return undefined
  }

  const fields = asksName && (
    <div className="mb-2 grid grid-cols-2 gap-2" onInput={() => setInvalid(undefined)}>
      <Field
        label={texts.name}
        optional={asksName === 'optional'}
        reserveError={false}
        error={invalid === 'name' ? texts.noName : undefined}
      >
        <TextInput
          ref={inputs.name}
          maxLength={MAX_NAME_LENGTH}
          placeholder={texts.examples[asksName]}
          value={name}
          onChange={(event) => setName(event.target.value)}
        />
      </Field>
      {asksTypical && (
        <Field label={texts.typical} optional reserveError={false} error={invalid === 'typical' ? texts.badTypical : undefined}>
          <TextInput
            ref={inputs.typical}
            placeholder={texts.typicalUse}
            value={typical}
            onChange={(event) => setTypical(event.target.value)}
          />
        </Field>
      )}
    </div>
  )
  return { fields, read }
}
