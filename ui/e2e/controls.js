// Counts the visible controls inside a locator.
export const countControls = (root) => root.locator('button, a[href], input, select, textarea, summary, [role=tab]').filter({ visible: true }).count();
