import { formatParameter } from '@/app/_graph/custom-bricks'
import { Button } from '@/app/_ui/controls/button'
import { truncate } from '@/bricks/kit'
import type { Json, Parameter, ParameterValues } from '@/engine/core'
import { formTexts } from './texts'

const texts = formTexts.link

/** Formats a parameter’s value for reading. */
export const formatParameterValue = (parameter: Parameter, value: Json | undefined): string =>
  formatParameter(parameter, value) || texts.empty

/** The values that came from the link and are still in the form, each with the template’s default. */
export function LinkChanges({
  parameters,
  linked,
  values,
  onReset,
}: {
  parameters: readonly Parameter[]
  linked: ParameterValues
  values: ParameterValues
  onReset: () => void
}) {
  const changed = parameters.filter(({ name }) => Object.hasOwn(linked, name) && values[name] === linked[name])
  if (changed.length === 0) return null
  return (
    <section aria-label={texts.changed} className="wrap-anywhere flex flex-col items-start gap-2 rounded-3 bg-accent-soft p-3 text-xs">
      <p>
        <strong className="font-strong">{texts.changed}.</strong> {texts.changedHint}
      </p>
      <ul className="flex flex-col gap-1">
        {changed.map((parameter) => (
          <li key={parameter.name}>
            {parameter.label}: <span className="figures">{formatParameterValue(parameter, linked[parameter.name])}</span>{' '}
            <span className="text-ink-2">{texts.instead(truncate(formatParameterValue(parameter, parameter.default), 80))}</span>
          </li>
        ))}
      </ul>
      <Button size="sm" onClick={onReset}>
        {texts.reset}
      </Button>
    </section>
  )
}

/** The link’s entries that the form cannot use. */
export function LinkRejections({ rejected, onDismiss }: { rejected: readonly string[]; onDismiss: () => void }) {
  return (
    <div role="alert" className="wrap-anywhere flex flex-col items-start gap-2 rounded-3 bg-warn-soft p-3 text-xs">
      <p>
        <strong className="font-strong">{texts.rejected}.</strong> {texts.rejectedHint}
      </p>
      <ul className="flex flex-col gap-1">
        {[...new Set(rejected)].map((message) => (
          <li key={message}>{message}</li>
        ))}
      </ul>
      <Button size="sm" onClick={onDismiss}>
        {texts.dismiss}
      </Button>
    </div>
  )
}
