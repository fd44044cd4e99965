// Menu entries for a consumer's poll loop and rebalance protocol, and for faults on a client's requests. Pure.
#pragma once

#include "ui/canvas/layout/menu.h"

namespace hw::ui::canvas {

/// Submenus that set the speed, the poll limits, the time of the commit and a poison record. Empty without a poll loop.
void addPollLoopEntries(std::vector<MenuEntry>& entries, const api::Snapshot& snapshot, const api::ConsumerView& consumer);
/// A submenu that sends `start` with each rebalance protocol, as a dynamic or a static member. Share groups have none.
void addProtocolEntries(std::vector<MenuEntry>& entries, const QString& title, const cmd::ConsumerStart& start);
/// The settings that give a restarted consumer the poll loop that it had.
cmd::Settings pollLoopSettings(const api::ConsumerView& consumer);

/// Whether the menu of a producer, topic or partition offers to send a record that the user types.
bool takesTypedRecord(const api::Snapshot& snapshot, const Selection& of);

/// Submenus that inject faults into the client's requests, remove its rules and delay its links.
void addRequestFaultEntries(std::vector<MenuEntry>& entries, const api::Snapshot& snapshot, const api::ProducerView& producer);
void addRequestFaultEntries(std::vector<MenuEntry>& entries, const api::Snapshot& snapshot, const api::ConsumerView& consumer);

}  // namespace hw::ui::canvas
