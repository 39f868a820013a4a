/** The parts that hocuspocusServer.ts uses, so that it type-checks when these packages are not installed. */
declare module '@hocuspocus/server' {
  export class Server {
    constructor(options: { port: number; address: string; quiet: boolean; extensions: object[] })
    readonly address: { port: number }
    listen(): Promise<unknown>
  }
}

declare module '@hocuspocus/extension-sqlite' {
  export const SQLite: new (options: { database: string }) => object
}
