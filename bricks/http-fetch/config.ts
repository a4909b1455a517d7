import * as z from 'zod'
import { signedAuthSettings } from '../kit'
import { accessSettings, redirectSettings } from '../kit/access/settings'
import { requestSettings, responseSettings } from '../kit/fetch/config'

const auth = signedAuthSettings()

/** Settings of the HTTP fetch brick, in the order of its form. */
export const httpFetchConfig = z.object({
  ...requestSettings,
  ...auth,
  ...accessSettings(auth.auth),
  ...redirectSettings,
  ...responseSettings,
})
