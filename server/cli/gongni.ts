/** `gongni COMMAND …`. Each command's module is loaded only when it runs. */
import { loadEnvFile } from '../lib/envFile.ts'
import { orExit } from '../lib/errors.ts'
import { tr } from '../lib/locale.ts'

// The demo takes no settings, so a broken file must not stop it.
if (process.argv[2] !== 'demo') orExit(() => loadEnvFile(process.env))

type Command = {
  usage: string[]
  summary: string
  load: () => Promise<(args: readonly string[]) => number | Promise<number>>
}

const COMMANDS: Record<string, Command> = {
  serve: {
    usage: ['[--port PORT] [--data DIR] [--lan]'],
    summary: tr(
      '启动服务器；加上 --lan，同一网络里的同事也能访问',
      'Start the server; --lan opens it to the office network',
    ),
    load: async () => {
      const { serve } = await import('../serve.ts')
      return async (args) => {
        await serve(args)
        return 0
      }
    },
  },
  demo: {
    usage: ['[--lang zh|en] [--open]'],
    summary: tr(
      '先看示例：两位委员同时离线修改一份计划；只在本机运行，不留数据',
      'Show two members editing one plan offline; runs on this computer only and keeps no data',
    ),
    load: async () => (await import('./demo/demo.ts')).demo,
  },
  read: {
    usage: ['FILE... [--json] [--out DIR]'],
    summary: tr(
      '识别计划文件（Word、Excel、CSV、HTML 或文本），输出摘要或 JSON',
      'Read plan files (Word, Excel, CSV, HTML or text) and print a summary or JSON',
    ),
    load: async () => (await import('./read.ts')).read,
  },
  check: {
    usage: ['PLAN|FILE [--json] [--data DIR]'],
    summary: tr(
      '校对计划，列出建议核对之处和待确认的问题',
      'Proofread a plan, and list its findings and the reader’s questions',
    ),
    load: async () => (await import('./check.ts')).checkCommand,
  },
  export: {
    usage: [
      'PLAN|FILE --to docx|xlsx|csv|ics|md|html|json [-o FILE] [--data DIR] [--year N]',
      'PLAN|FILE --to docx [--letterhead TEXT] [--document-number TEXT] [--comments]',
    ],
    summary: tr('导出计划，或转换计划文件的格式', 'Export a stored plan, or convert a plan file'),
    load: async () => (await import('./export.ts')).exportCommand,
  },
  bundle: {
    usage: ['PLAN [-o FILE] [--data DIR]'],
    summary: tr('为已通过的计划生成存档凭证', 'Write an adopted plan’s verification bundle'),
    load: async () => (await import('./bundle.ts')).bundle,
  },
  binder: {
    usage: ['PLAN [-o FILE] [--data DIR]'],
    summary: tr(
      '生成工作台账：计划、会议材料、活动和照片合为一个 Word 文件',
      'Write the year’s binder: the plan, its papers, activities and photos in one Word file',
    ),
    load: async () => (await import('./binder.ts')).binder,
  },
  verify: {
    usage: ['FILE [--code CODE] [--key KEY] [--text]'],
    summary: tr(
      '核对通过稿（.docx）或存档凭证，无需服务器',
      'Check an adopted .docx or a bundle without a server',
    ),
    load: async () => (await import('./verify.ts')).verify,
  },
  summary: {
    usage: [
      'PLAN [--half-year] [--photos] [--highlight|--honour|--shortcoming|--priority TEXT]… [--data DIR]',
    ],
    summary: tr(
      '根据填报记录起草年终或半年总结，输出 Markdown',
      'Draft the year-end or half-year summary and print it as Markdown',
    ),
    load: async () => (await import('./summary.ts')).summary,
  },
  sample: {
    usage: ['[--from FILE] [--stage draft|consultation|ballot|adopted|in-force|closed] [--data DIR]'],
    summary: tr(
      '在空的数据文件夹里生成示例委员会；--from 使用你自己的计划',
      'Fill an empty data folder with a demonstration committee; --from uses your own plan',
    ),
    load: async () => (await import('./sample.ts')).sample,
  },
  committee: {
    usage: [
      'add NAME [--chair NAME] [--federation] [--data DIR]',
      'chair NAME [--new] [--committee ID] [--data DIR]',
      'promote ID [--data DIR]',
      'list [--data DIR]',
      'export [--committee ID] [-o FILE] [--data DIR]',
      'import FILE [--data DIR]',
    ],
    summary: tr(
      '新建、列出、导出或导入委员会，任命主席，或把委员会设为上级工会',
      'Create, list, export or import committees, appoint a chair, or make one a federation',
    ),
    load: async () => (await import('./committee.ts')).committee,
  },
  'chair-link': {
    usage: ['[NAME] [--end-others] [--committee ID] [--data DIR]'],
    summary: tr(
      '为主席生成一次性登录链接；--end-others 同时退出其已登录的设备',
      'Print a one-time login link for a chair; --end-others also signs out their devices',
    ),
    load: async () => (await import('./chairLink.ts')).chairLink,
  },
  token: {
    usage: [
      '--plan ID|new --role ROLE [--committee ID] [--data DIR]',
      'list|revoke ID [--committee ID] [--data DIR]',
    ],
    summary: tr('生成、列出或撤销供脚本使用的令牌', 'Create, list or revoke API tokens'),
    load: async () => (await import('./token.ts')).token,
  },
  backup: {
    usage: ['FILE [--data DIR]'],
    summary: tr(
      '把全部数据备份为一个文件，无需停止服务器',
      'Back up all data to one file; the server may keep running',
    ),
    load: async () => (await import('./backup.ts')).backup,
  },
  restore: {
    usage: ['FILE|FOLDER [--data DIR]'],
    summary: tr(
      '恢复备份，原来的数据另行保留；请先停止服务器',
      'Restore a backup and keep the previous data; stop the server first',
    ),
    load: async () => (await import('./restore.ts')).restore,
  },
  recover: {
    usage: ['FILE... [--chair NAME] [--partial] [--data DIR]'],
    summary: tr(
      '没有备份时，用成员设备保存的恢复文件在空的数据文件夹里重建委员会',
      'Without a backup, rebuild the committee in an empty data folder from its members’ recovery files',
    ),
    load: async () => (await import('./recover.ts')).recover,
  },
  move: {
    usage: ['--from DIR --to DATABASE_URL'],
    summary: tr(
      '把数据文件夹迁移到 PostgreSQL 并核对摘要；请先停止服务器',
      'Move a data folder to PostgreSQL and compare digests; stop the server first',
    ),
    load: async () => (await import('./move.ts')).move,
  },
  'verify-log': {
    usage: ['[--data DIR]'],
    summary: tr('检查数据是否完好', 'Check the stored data for corruption'),
    load: async () => (await import('./verifyLog.ts')).verifyLog,
  },
  'bench-prepare': {
    usage: ['[--count N] [--committee ID] [--data DIR]'],
    summary: tr('为压力测试生成空白计划和令牌', 'Create empty plans and a token for a load test'),
    load: async () => (await import('./benchPrepare.ts')).benchPrepare,
  },
}

const HELP = [
  tr('用法：', 'Usage:'),
  ...Object.entries(COMMANDS).flatMap(([name, { usage, summary }]) => [
    ...usage.map((line) => `  gongni ${name} ${line}`),
    `      ${summary}`,
  ]),
].join('\n')

const [name = '', ...args] = process.argv.slice(2)
const command = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined
if ([name, ...args].some((word) => word === '--help' || word === '-h')) console.log(HELP)
else if (command === undefined) {
  console.error(HELP)
  process.exitCode = 2
} else process.exitCode = await (await command.load())(args)
