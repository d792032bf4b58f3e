// The setting that lets `hadoop jar` and Oozie's actions run Java.
#pragma once

#include "common/config/setting.h"

namespace tusk::mr {

inline constexpr config::Setting<std::string> kJavaClassPath{
    "java.class_path", "", "Apache Hadoop's jars, as its `hadoop classpath` prints them. Empty: no Java is run."};

inline constexpr const config::SettingInfo* kJavaSettings[] = {&kJavaClassPath};

}  // namespace tusk::mr
