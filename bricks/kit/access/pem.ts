/** The length of the longest PEM text. A 4096-bit RSA key with a chain of five certificates fits. */
export const MAX_PEM_LENGTH = 16_384

/** Whether a text holds a certificate or a key in PEM format. */
export const isPem = (text: string): boolean => /-----BEGIN [A-Z ]+-----/.test(text)
