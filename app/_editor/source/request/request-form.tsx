'use client'
import { useState } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { Field } from '@/app/_ui/controls/field'
import { Segmented } from '@/app/_ui/controls/segmented'
import { TextInput } from '@/app/_ui/controls/text-input'
import { cx } from '@/app/_ui/cx'
import type { FaultData } from '@/bricks/kit'
import { namesSecret, secretReference } from '@/bricks/kit'
import { ChainField } from '../address/chain-field'
import { addressTexts } from '../address/texts'
import type { AddressState } from '../address/use-address'
import { sourceTexts } from '../texts'
import { AccessFields, SecretField } from './access-fields'
import type { SourceRequestState } from './use-source-request'

const texts = sourceTexts.request
const KEY_AUTHS = ['bearer', 'header', 'query'] as const
const OAUTH_OPTIONS = ['scope', 'tokenFields', 'clientAuth'] as const
const CONNECTION_OPTIONS = ['clientCertificate', 'clientKey', 'redirectHosts'] as const

/** Whether a field under “More settings” may resolve a fault. */
function pointsToOption({ code, message }: FaultData): boolean {
  // A server that refuses a certificate may just close the connection. Only the fault’s message tells that apart.
  if (code === 'http_unreachable') return message.includes('“Client certificate”')
  return code === 'oauth_refused' || code === 'http_client_certificate'
}

/** The URL and the authentication of a source, or, with `address`, a contract’s address and its chain. Enter sends the request. */
export function RequestForm({ state, address }: { state: SourceRequestState; address?: AddressState | undefined }) {
  const { fields, errors, busy, fetched, isEdited, stored, change, load } = state
  const { url = '', auth = 'bearer', authName = '', authValue, clientCertificate, clientKey } = fields
  const [isExpanded, setExpanded] = useState(false)
  const contract = address?.isActive ? address : undefined
  const isSettled = contract ? contract.result !== undefined : fetched?.ok === true && !isEdited
  const signsIn = !contract && (auth === 'oauth2' || auth === 'hmac')
  const urlError = contract ? contract.error : address && errors?.url === texts.badUrl ? addressTexts.badInput : errors?.url
  const options = [...(auth === 'oauth2' ? OAUTH_OPTIONS : []), ...CONNECTION_OPTIONS]
  const needsOptions = options.some((name) => errors?.[name]) || (fetched?.ok === false && pointsToOption(fetched.fault))
  const showsOptions = isExpanded || needsOptions
  const auths = [...KEY_AUTHS, 'oauth2', 'hmac'] as const
  const inUse = stored.filter(({ name }) => Object.values(fields).some((text) => text.includes(secretReference(name))))
  const moreButton = !showsOptions && !contract && (
    <Button type="button" size="sm" variant="ghost" onClick={() => setExpanded(true)}>
      {texts.more}
    </Button>
  )
  return (
    <form
      noValidate
      className="flex shrink-0 flex-col gap-2"
      // An edit clears the errors, which must not hide the field that is being corrected.
      onChange={() => setExpanded(showsOptions)}
      onSubmit={(event) => {
        event.preventDefault()
        setExpanded(false)
        if (contract) contract.load()
        else load()
      }}
    >
      <div className={cx('grid grid-cols-[1fr_auto] items-start gap-2', !signsIn && 'sm:grid-cols-[1fr_13rem_auto]')}>
        <Field
          label={address ? addressTexts.field : texts.url}
          error={urlError}
          reserveError={false}
          className={cx(!signsIn && 'max-sm:col-span-2')}
        >
          <TextInput
            mono
            autoFocus={!fetched && !busy}
            inputMode="url"
            maxLength={2000}
            placeholder={address ? addressTexts.placeholder : 'https://api.example.com/price'}
            value={url}
            onChange={(event) => change({ url: event.target.value })}
          />
        </Field>
        {contract ? <ChainField state={contract} /> : !signsIn && <SecretField optional state={state} name="authValue" label={texts.key} />}
        <div className="flex flex-col gap-1 text-xs">
          <span aria-hidden="true">&nbsp;</span>
          <div className="flex items-center gap-2">
            <Button type="submit" variant={isSettled ? 'secondary' : 'primary'} busy={contract ? contract.busy : busy}>
              {texts.load}
            </Button>
            {isSettled && (signsIn || options.some((name) => fields[name])) && moreButton}
          </div>
        </div>
      </div>
      {!contract && (!isSettled || showsOptions) && (
        <div className="grid items-start gap-2 sm:grid-cols-3">
          <div className="col-span-full flex flex-wrap items-end gap-2">
            {auths.some((value) => value === auth) && (
              <Field group label={texts.auth} reserveError={false}>
                <Segmented
                  label={texts.auth}
                  className="whitespace-nowrap"
                  value={auth}
                  options={auths.map((value) => ({ value, label: texts.auths[value] }))}
                  onValueChange={(next) => change({ auth: next })}
                />
              </Field>
            )}
            {moreButton}
          </div>
          {(auth === 'header' || auth === 'query') && (
            <Field label={texts.names[auth]} error={errors?.authName} reserveError={false}>
              <TextInput
                mono
                maxLength={100}
                placeholder={auth === 'header' ? 'x-api-key' : 'apikey'}
                value={authName}
                onChange={(event) => change({ authName: event.target.value })}
              />
            </Field>
          )}
          {auth === 'oauth2' && <AccessFields state={state} names={['tokenUrl', 'clientId']} />}
          {signsIn && <SecretField state={state} name="authValue" label={texts.secrets[auth]} />}
          {auth === 'hmac' && (
            <AccessFields state={state} names={['hmacKeyEncoding', 'hmacHash', 'hmacText', 'hmacHeaders', 'hmacQuery', 'hmacEncoding']} />
          )}
          {showsOptions && <AccessFields state={state} names={options} />}
        </div>
      )}
      <p hidden={contract !== undefined} className="text-2xs text-ink-3 empty:hidden">
        {[authValue, clientCertificate, clientKey].some((text) => text && !namesSecret(text))
          ? texts.keyHelp(auth === 'oauth2')
          : inUse[0] &&
            texts.stored(
              inUse.map(({ name }) => name),
              inUse[0].account ?? texts.yourAccount,
            )}
      </p>
    </form>
  )
}
