/** What to say when there are members and no access token. */
export const TOKEN_UNSET: string
