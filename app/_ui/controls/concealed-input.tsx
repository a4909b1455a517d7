'use client'
import { TextInput, type TextInputProps } from './text-input'

/** Tells 1Password, LastPass, Bitwarden, Dashlane and Proton Pass that a field is no part of a login. */
export const noAutofillProps = {
  'data-1p-ignore': true,
  'data-lpignore': true,
  'data-bwignore': true,
  'data-form-type': 'other',
  'data-protonpass-ignore': true,
}

/**
 * A masked field for another service’s key. It avoids `type="password"`, which browsers would offer to save as this site’s login and would
 * autofill. Use it only in dialogs: it calls `CSS.supports` while rendering, which the server cannot.
 */
export function ConcealedInput({ revealed = false, ...props }: Omit<TextInputProps, 'type' | 'className'> & { revealed?: boolean }) {
  return (
    <TextInput
      {...noAutofillProps}
      type={revealed || globalThis.CSS?.supports('-webkit-text-security', 'disc') ? 'text' : 'password'}
      className={revealed ? '' : '[&_input:not(:placeholder-shown)]:[-webkit-text-security:disc]'}
      autoCapitalize="off"
      autoCorrect="off"
      {...props}
    />
  )
}
