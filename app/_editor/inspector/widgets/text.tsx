'use client'
import { type ReactNode, useRef, useState } from 'react'
import { Combo, type ComboOption } from '@/app/_ui/controls/combo'
import { TextInput } from '@/app/_ui/controls/text-input'
import { cx } from '@/app/_ui/cx'
import { secretReference } from '@/bricks/kit'
import { WidgetFrame } from './frame'
import { SecretButton } from './secret-button'
import { nameOf, shownValue, textOf, type WidgetProps } from './widget'

let listed: readonly ComboOption[] | undefined

/** The time zones that this browser knows, by their IANA names, each with its offset now; UTC first. */
function timeZones(now = new Date()): readonly ComboOption[] {
  listed ??= ['UTC', ...Intl.supportedValuesOf('timeZone').filter((zone) => zone !== 'UTC')].map((zone) => ({
    value: zone,
    // This lets “New York” match, although the zone’s name has an underscore.
    words: `${zone.replaceAll('_', ' ')} ${offsetOf(zone, now)}`,
    note: offsetOf(zone, now),
  }))
  return listed
}

function offsetOf(zone: string, now: Date): string {
  const parts = new Intl.DateTimeFormat('en', { timeZone: zone, timeZoneName: 'shortOffset' }).formatToParts(now)
  return (
    parts
      .find(({ type }) => type === 'timeZoneName')
      ?.value.replace('GMT', 'UTC')
      .replace('-', '−') ?? ''
  )
}

/** One line of text: names, addresses, units. */
export function TextWidget(props: WidgetProps & { mono?: boolean }) {
  const { field, onChange, mono } = props
  if (field.schema.suggest === 'time-zones') return <TimeZoneWidget {...props} />
  return (
    <WidgetFrame props={props}>
      <TextInput
        value={textOf(shownValue(props))}
        mono={mono === true}
        placeholder={field.schema.placeholder}
        unit={field.schema.unit}
        onChange={(event) => onChange(event.target.value)}
      />
    </WidgetFrame>
  )
}

/** A time zone by its IANA name, searched in those that the browser knows. */
function TimeZoneWidget(props: WidgetProps) {
  const { field, onChange } = props
  const [hasOpened, setHasOpened] = useState(false)
  return (
    <WidgetFrame props={props}>
      <Combo
        value={textOf(shownValue(props))}
        options={hasOpened ? timeZones() : []}
        aria-label={nameOf(field)}
        placeholder={field.schema.placeholder}
        onOpen={() => setHasOpened(true)}
        onChange={onChange}
      />
    </WidgetFrame>
  )
}

/** What the URL of a source has besides its text: the ways to send its request. */
interface UrlRequest {
  help: string | undefined
  button: ReactNode
  onEnter: () => void
}

/** Edits a URL. A secret’s name can be inserted at the caret. */
export function UrlWidget({ request, ...props }: WidgetProps & { request?: UrlRequest }) {
  const { field, node, onChange } = props
  const input = useRef<HTMLInputElement>(null)
  const text = textOf(shownValue(props))
  return (
    <WidgetFrame props={props} help={request?.help}>
      {/* With a request, the buttons go below the URL, which needs the whole width. */}
      <div className={cx('flex items-center gap-1', request && 'flex-wrap *:first:basis-full')}>
        <TextInput
          ref={input}
          mono
          title={text}
          inputMode="url"
          value={text}
          placeholder={field.schema.placeholder}
          onChange={(event) => onChange(event.target.value)}
          onKeyDown={(event) => {
            const isPlainEnter = event.key === 'Enter' && !event.ctrlKey && !event.metaKey && !event.nativeEvent.isComposing
            if (!request || !isPlainEnter) return
            event.preventDefault()
            if (!event.repeat) request.onEnter()
          }}
        />
        {request?.button}
        <SecretButton
          node={node}
          onPick={(name) => {
            const at = input.current?.selectionStart ?? text.length
            const end = input.current?.selectionEnd ?? at
            onChange(`${text.slice(0, at)}${secretReference(name)}${text.slice(end)}`)
          }}
        />
      </div>
    </WidgetFrame>
  )
}
