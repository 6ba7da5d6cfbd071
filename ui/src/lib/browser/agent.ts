// Detects what kind of browser this is, to decide whether a phone can be enrolled in it.

/** In-app browsers: they keep no data for long and do not share it with the phone's own browser. */
const inside = /MicroMessenger|AlipayClient|DingTalk|Weibo|\bQQ\/\d|Lark\/|Feishu/i;

export const isInAppBrowser = (agent = navigator.userAgent): boolean => inside.test(agent);

/** iPhones and iPads: a page on the home screen has separate storage, so it must be installed before enrolment. */
export const isApple = (agent = navigator.userAgent, touches = navigator.maxTouchPoints): boolean =>
  /iPhone|iPad|iPod/.test(agent) || (/Macintosh/.test(agent) && touches > 1);

/** Whether the page was opened from the home screen. */
export const isInstalled = (): boolean =>
  window.matchMedia?.('(display-mode: standalone)').matches || (navigator as { standalone?: boolean }).standalone === true;

const systems: [RegExp, string][] = [
  [/iPad/, 'iPad'],
  [/iPhone/, 'iPhone'],
  [/HarmonyOS|OpenHarmony/, 'HarmonyOS'],
  [/Android/, 'Android'],
  [/Windows/, 'Windows'],
  [/Macintosh/, 'Mac'],
  [/Linux/, 'Linux'],
];
const browsers: [RegExp, string][] = [
  [/HuaweiBrowser/, 'Huawei'],
  [/MiuiBrowser/, 'Mi'],
  [/HeyTapBrowser/, 'HeyTap'],
  [/VivoBrowser/, 'vivo'],
  [/MQQBrowser/, 'QQ'],
  [/UCBrowser/, 'UC'],
  [/Edg/, 'Edge'],
  [/Firefox|FxiOS/, 'Firefox'],
  [/Chrome|CriOS/, 'Chrome'],
  [/Safari/, 'Safari'],
];

/** A device's name in the list of a person's devices, such as "Android · Chrome", so that a lost one can be recognised. */
export function deviceName(agent = navigator.userAgent): string {
  const of = (list: [RegExp, string][]): string | undefined => list.find(([sign]) => sign.test(agent))?.[1];
  return [of(systems), of(browsers)].filter(Boolean).join(' · ') || 'browser';
}

/** Why ntfy cannot ring this phone; undefined if it can. HarmonyOS before NEXT runs Android's apps. */
export const withoutPush = (agent = navigator.userAgent, touches = navigator.maxTouchPoints): 'apple' | 'harmony' | undefined =>
  isApple(agent, touches) ? 'apple' : /OpenHarmony|ArkWeb/.test(agent) ? 'harmony' : undefined;

/** The makes whose settings for background apps differ. */
export const makes = ['huawei', 'xiaomi', 'oppo', 'vivo', 'other'] as const;
export type Make = (typeof makes)[number];

/** By the maker's own browser, its name, or the form of its model numbers. */
const makeSigns: [RegExp, Make][] = [
  [/huawei|honor|HarmonyOS|HMSCore/i, 'huawei'],
  [/xiaomi|miui|redmi|; (MI|POCO) /i, 'xiaomi'],
  [/HeyTap|oppo|oneplus|realme|; (RMX|CPH)\d{4}/i, 'oppo'],
  [/vivo|iqoo|; V\d{4}[A-Z]/i, 'vivo'],
];

/** A guess that the person can correct: Chrome names no model. */
export const makeOf = (agent = navigator.userAgent): Make => makeSigns.find(([sign]) => sign.test(agent))?.[1] ?? 'other';

/** Whether this looks like a phone, which gets a device card, or a desk, which gets a password. */
export const isPhone = (agent = navigator.userAgent): boolean =>
  isApple(agent) || /Android|Mobile|HarmonyOS/.test(agent) || (window.matchMedia?.('(pointer: coarse)').matches ?? false);
