export { closeRestoreGap, type FileVault, type Keys, openVault, recordRestore, rotateSecretsKey } from './file-vault'
export { recoverSigner, signerOf } from './keys'
export { keyIdOf } from './sealing'
export { relayerKeyFromEnv, secretKeysFromEnv, secretsOf } from './secret-keys'
