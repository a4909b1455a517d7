import { fallbackConditions, signedAuthConditions, UNSET } from '..'
import { pagesConditions } from './page-settings'

const METHODS_WITH_BODY = ['POST', 'PUT', 'PATCH', 'DELETE']

/** The `settingConditions` of a request. */
export const fetchConditions = {
  body: { method: METHODS_WITH_BODY, bodyAs: [UNSET, 'json', 'text'] },
  bodyAs: { method: METHODS_WITH_BODY },
  form: { method: METHODS_WITH_BODY, bodyAs: ['form'] },
  ...signedAuthConditions,
  ...pagesConditions,
  pagedBody: pagesConditions.itemsPath,
  partialList: { pages: [UNSET, 'one'] },
  ...fallbackConditions,
}
