export { keyIdOf } from './encryption'
export { closeRestoreGap, type FileVault, type Keys, openVault, recordRestore, rotateSecretsKey } from './file-vault'
export { recoverSigner, rememberSignature, signerOf, watchSignatures } from './keys'
export { relayerKeyFromEnv, secretKeysFromEnv, secretsOf } from './secret-keys'
