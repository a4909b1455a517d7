'use client'
import { Button } from '@/app/_ui/controls/button'
import { ConcealedInput } from '@/app/_ui/controls/concealed-input'
import { Field } from '@/app/_ui/controls/field'
import { Segmented } from '@/app/_ui/controls/segmented'
import { TextInput } from '@/app/_ui/controls/text-input'
import { namesSecret } from '@/bricks/kit'
import { sourceTexts } from '../texts'
import type { SourceRequestState } from './use-source-request'

const texts = sourceTexts.request
const AUTHS = (['bearer', 'header', 'query'] as const).map((value) => ({ value, label: texts.auths[value] }))

/** The URL and the key of a source. Enter sends the request. */
export function RequestForm({ state }: { state: SourceRequestState }) {
  const { fields, errors, busy, fetched, isEdited, stored, change, load } = state
  const { url, key, auth, authName } = fields
  const isSettled = fetched?.ok === true && !isEdited
  const choosesAuth = key !== '' && !isSettled && AUTHS.some(({ value }) => value === auth)
  return (
    <form
      noValidate
      className="flex shrink-0 flex-col gap-2"
      onSubmit={(event) => {
        event.preventDefault()
        load()
      }}
    >
      <div className="grid grid-cols-[1fr_auto] items-start gap-2 sm:grid-cols-[1fr_13rem_auto]">
        <Field label={texts.url} error={errors?.url} reserveError={false} className="max-sm:col-span-2">
          <TextInput
            mono
            autoFocus={!fetched && !busy}
            inputMode="url"
            maxLength={2000}
            placeholder="https://api.example.com/price"
            value={url}
            onChange={(event) => change({ url: event.target.value })}
          />
        </Field>
        <Field label={texts.key} optional reserveError={false}>
          <ConcealedInput
            mono
            maxLength={4096}
            placeholder={texts.keyPlaceholder}
            revealed={namesSecret(key)}
            value={key}
            onFocus={(event) => event.target.select()}
            onChange={(event) => change({ key: event.target.value })}
          />
        </Field>
        <div className="flex flex-col gap-1 text-xs">
          <span aria-hidden="true">&nbsp;</span>
          <Button type="submit" variant={isSettled ? 'secondary' : 'primary'} busy={busy}>
            {texts.load}
          </Button>
        </div>
      </div>
      {choosesAuth && (
        <div className="flex flex-wrap items-start gap-2">
          <Field group label={texts.sendAs} reserveError={false}>
            <Segmented
              label={texts.sendAs}
              className="whitespace-nowrap"
              value={auth}
              options={AUTHS}
              onValueChange={(next) => change({ auth: next })}
            />
          </Field>
          {(auth === 'header' || auth === 'query') && (
            <Field label={texts.names[auth]} error={errors?.authName} reserveError={false} className="w-52">
              <TextInput
                mono
                maxLength={100}
                placeholder={auth === 'header' ? 'x-api-key' : 'apikey'}
                value={authName}
                onChange={(event) => change({ authName: event.target.value })}
              />
            </Field>
          )}
        </div>
      )}
      <p className="text-2xs text-ink-3 empty:hidden">
        {key !== '' && !namesSecret(key)
          ? texts.keyHelp
          : stored && (url + key).includes(stored.name) && texts.stored(stored.name, stored.account ?? texts.yourAccount)}
      </p>
    </form>
  )
}
